// An object is compared by its fields, which hold all that it knows. The exceptions are the framework's collections, whose fields include
// spare capacity and counts of changes, and the objects whose content is not in their fields.
//
// These contents are special:
// - A set or a dictionary is compared without its order. The search also visits 50,000 other orders, and then one for each state,
//   typically the reverse. If one of them leads to a new state, it begins again with all orders. A pass says if it has skipped any.
// - An object of a class without Equals is also compared by which fields refer to the same object, and a record only by its content.
// - An iterator that has begun, or a waiting async method, is compared with its position.
// - A query, such as Where, is compared by its items. It is refused if it reads a mutable part of a node's state.
// - A handle, a pointer, a thread, a timer, a weak reference, Random.Shared, AsyncLocal, ThreadLocal and an inline array are refused.

using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.RegularExpressions;

namespace SimGraph.Simulation.States;

/// <summary>What stands for a value when it is compared.</summary>
internal enum ValueKind
{
    /// <summary>A number of at most 32 bits, which is its own hash code.</summary>
    Small,

    /// <summary>A value whose text is complete.</summary>
    Scalar,

    /// <summary>An object of the framework that never changes, apart from its caches.</summary>
    Setting,

    Fields,
    Sequence,

    /// <summary>A set or a dictionary whose order follows from its insertions.</summary>
    Set,

    /// <summary>One whose order follows from hash codes, which differ between processes.</summary>
    HashOrderedSet,

    /// <summary>An array of numbers, whose memory is hashed at once.</summary>
    Block,

    /// <summary>A query or an iterator. It is a sequence until somebody walks through it.</summary>
    LazySequence,

    /// <summary>Its content is outside its fields.</summary>
    Incomparable,
}

/// <summary>How the values of one type are compared and written.</summary>
internal sealed class ValueShape
{
    public const int DepthMax = 600;

    private const BindingFlags Own = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly ConcurrentDictionary<Type, ValueShape> Shapes = [];

    private readonly FieldInfo? _position;

    private ValueShape(Type type)
    {
        Name = NameOf(type);
        Seed = ValueDigest.Of(type.TypeHandle.Value).Then(default);
        Generic = type.IsGenericType ? type.GetGenericTypeDefinition() : null;
        Type? collection = LevelsOf(type).FirstOrDefault(static level => level.IsAssignableTo(typeof(IEnumerable))
            && (level.IsArray || IsOfFramework(level) || level.IsDefined(typeof(CompilerGeneratedAttribute))));
        HasItems = collection is not null;

        // A state may refer to these objects of the search: a waiting async method has both contexts.
        bool isOfSearch = Generic == typeof(ProtocolNode<>) || type == typeof(InlineContext) || type == typeof(ExecutionContext);
        Fields = isOfSearch ? [] : FieldsOf(LevelsOf(type).TakeWhile(level => level != collection));
        Kind = KindOf(type, collection);
        InnerFields = Kind is ValueKind.Fields or ValueKind.LazySequence
            ? Array.FindAll(FieldsOf(LevelsOf(collection)), field => field.IsInitOnly || !IsView(collection!))
            : [];
        IsMutable = !type.IsValueType && (Array.Exists(Fields, static field => !field.IsInitOnly)
            || (HasItems && type.Namespace != typeof(ImmutableArray).Namespace));
        bool isDeclaredClass = type.IsClass && !type.IsArray && !type.IsDefined(typeof(CompilerGeneratedAttribute));
        bool isUsersClass = isDeclaredClass && !isOfSearch && (type == typeof(object) || !IsOfFramework(type));
        HasIdentity = isUsersClass && type.GetMethod(nameof(Equals), [typeof(object)])?.DeclaringType == typeof(object);
        GroupKey = HasItems ? type.GetInterface(typeof(IGrouping<,>).Name)?.GetProperty(nameof(IGrouping<,>.Key)) : null;
        Comparer = (Generic == typeof(PriorityQueue<,>) ? type : collection)?.GetProperties()
            .FirstOrDefault(static property => property.Name is "Comparer" or "KeyComparer");
        _position = Array.Find(InnerFields, static field => field.Name is "<>1__state" or "_state");
    }

    public string Name { get; }

    /// <summary>Stands for the type, within this process.</summary>
    public ValueDigest Seed { get; }

    public Type? Generic { get; }

    public ValueKind Kind { get; }

    /// <summary>Whether it is a collection of the framework or of the compiler, or derives from one.</summary>
    public bool HasItems { get; }

    /// <summary>Without those of such a collection.</summary>
    public FieldInfo[] Fields { get; }

    /// <summary>The fields of such a collection, if its items do not tell all about it.</summary>
    public FieldInfo[] InnerFields { get; }

    public bool IsMutable { get; }

    /// <summary>Whether it is a user's class without an equality, so that a step can tell two objects with equal fields apart.</summary>
    public bool HasIdentity { get; }

    public PropertyInfo? GroupKey { get; }

    public PropertyInfo? Comparer { get; }

    public static ValueShape Of(object value) => Shapes.GetOrAdd(value.GetType(), static type => new ValueShape(type));

    /// <summary>The name in the source, also for the field behind a property or a parameter of a primary constructor.</summary>
    public static string NameOf(FieldInfo field) => field.Name.TrimStart('<').Split('>')[0];

    public static bool IsOfFramework(Type type) => type.Namespace?.Split('.')[0] == nameof(System);

    /// <summary>The type and its base classes.</summary>
    public static IEnumerable<Type> LevelsOf(Type? type) => type is null ? [] : LevelsOf(type.BaseType).Prepend(type);

    /// <summary>Leaves out the compiler's caches of delegates, and the id that a task gets while anyone tracks tasks.</summary>
    public static FieldInfo[] FieldsOf(IEnumerable<Type> levels) =>
    [
        .. levels.Reverse().SelectMany(static level => level.GetFields(Own).OrderBy(static field => field.MetadataToken))
            .Where(static field => !field.Name.StartsWith("<>9", StringComparison.Ordinal))
            .Where(static field => field.DeclaringType != typeof(Task) || field.Name != "m_taskId"),
    ];

    /// <param name="problem">What is wrong with the value.</param>
    /// <param name="owners">The objects that lead to it.</param>
    public static UsageException Refusal(string problem, IEnumerable<object> owners) => new(
        $"{problem} ({string.Join(" > ", owners.Select(static owner => Of(owner).Name).Distinct().Take(4))}); "
            + "a state or message must hold only the protocol's data");

    /// <summary>Whether a lazy sequence has a position. At rest, its state is negative, or also 0 in LINQ.</summary>
    public bool IsRunning(object sequence) => sequence is IEnumerator
        && (_position?.GetValue(sequence) is not int state || state >= (IsOfFramework(sequence.GetType()) ? 1 : 0));

    private static string NameOf(Type type) =>
        (type.DeclaringType is { } outer ? $"{NameOf(outer)}." : string.Empty) + type.Name.Split('`')[0];

    private static ValueKind KindOf(Type type, Type? collection)
    {
        bool Is(params Type[] others) => Array.Exists(others, type.IsAssignableTo);
#pragma warning disable RS0030 // Only names the types.
        bool isElsewhere = Is(typeof(nint), typeof(nuint), typeof(Pointer), typeof(Thread), typeof(Timer), typeof(ExecutionContext))
            || type == Random.Shared.GetType() || LevelsOf(type).Any(
                static level => IsInstance(level, typeof(AsyncLocal<>), typeof(ThreadLocal<>), typeof(ConditionalWeakTable<,>)));
#pragma warning restore RS0030
        if (isElsewhere || type.IsDefined(typeof(InlineArrayAttribute)) || type.IsDefined(typeof(UnsafeValueTypeAttribute)))
        {
            return ValueKind.Incomparable;
        }

        bool isScalar = Is(typeof(string), typeof(StringBuilder), typeof(Enum)) || (IsOfFramework(type) && Is(typeof(IFormattable)));
        return Type.GetTypeCode(type) is >= TypeCode.Boolean and <= TypeCode.UInt32 ? ValueKind.Small
            : isScalar ? ValueKind.Scalar
            : IsOfFramework(type) && Is(typeof(MemberInfo), typeof(StringComparer), typeof(Regex), typeof(Encoding), typeof(CultureInfo))
                ? ValueKind.Setting
            : collection is not null ? KindOfCollection(collection) : ValueKind.Fields;
    }

    private static ValueKind KindOfCollection(Type type)
    {
        if (type.Namespace == typeof(Enumerable).Namespace || type.IsAssignableTo(typeof(IEnumerator)))
        {
            return ValueKind.LazySequence;
        }

        if (type.IsArray || !IsOfFramework(type))
        {
            bool hasNumbers = Type.GetTypeCode(type.GetElementType()) is >= TypeCode.Boolean and <= TypeCode.Double;
            return hasNumbers && !type.GetElementType()!.IsEnum ? ValueKind.Block : ValueKind.Sequence;
        }

        // Any other has more than its items, such as the values of a NameValueCollection, or the offset of an ArraySegment.
        bool isPlain = type.Namespace is "System.Collections" or "System.Collections.Generic" or "System.Collections.Immutable"
            or "System.Collections.Concurrent" or "System.Collections.Frozen";
        bool isHashOrdered = type == typeof(Hashtable)
            || IsInstance(type, typeof(ImmutableHashSet<>), typeof(ImmutableDictionary<,>), typeof(ConcurrentDictionary<,>));
        bool isSet = type.Namespace == typeof(FrozenSet).Namespace
            || IsInstance(type, typeof(HashSet<>), typeof(Dictionary<,>), typeof(ConcurrentBag<>));
        return !isPlain || IsView(type) || type.IsAssignableTo(typeof(IDisposable)) ? ValueKind.Fields
            : isHashOrdered ? ValueKind.HashOrderedSet
            : isSet ? ValueKind.Set : ValueKind.Sequence;
    }

    /// <summary>A view shows the collection in its read-only field. Its other fields are caches.</summary>
    private static bool IsView(Type type) =>
        type.Namespace == "System.Collections.ObjectModel" || type is { IsNested: true, Name: "KeyCollection" or "ValueCollection" };

    private static bool IsInstance(Type type, params Type[] generics) =>
        type.IsGenericType && Array.IndexOf(generics, type.GetGenericTypeDefinition()) >= 0;
}
