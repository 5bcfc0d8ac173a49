using System.Collections;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus.Search;

/// <summary>
/// Copies trees of objects over all their fields, so that a new field of the core cannot be forgotten. Immutable objects are shared, and so
/// are the nodes below the root, which the caller copies when it changes them.
/// </summary>
internal sealed class StateCopy
{
    private const BindingFlags Instance = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private readonly Type[] _shared =
    [
        typeof(string), typeof(ReadOnlyMemory<byte>), typeof(LogEntry), typeof(Membership), typeof(ConsensusOptions),
        typeof(ConsensusMessage), typeof(Random), typeof(IProbes), typeof(IComparer), typeof(IEqualityComparer), typeof(CoreNode),
    ];

    private readonly Dictionary<nint, Copier> _copiers = [];
    private readonly List<(Type Type, Copier Copier)> _lastOfField = [];
    private Copier? _copyNode;

    private delegate object Copier(StateCopy copy, object value);

    public T Of<T>(T root)
        where T : class => (T)(root is CoreNode ? _copyNode ??= Compile(typeof(CoreNode)) : CopierOf(root))(this, root);

    private static IEnumerable<FieldInfo> FieldsOf(Type? type) =>
        type is null ? [] : type.GetFields(Instance | BindingFlags.DeclaredOnly).Concat(FieldsOf(type.BaseType));

    private static Copier Generic(string method, Type element) =>
        typeof(StateCopy).GetMethod(method, BindingFlags.Static | BindingFlags.NonPublic)!.MakeGenericMethod(element)
            .CreateDelegate<Copier>();

    private static List<T> CopyList<T>(StateCopy _, object value) => value is List<T> { Count: > 0 } items ? items[..] : [];

    private static T[] CopyArray<T>(StateCopy _, object value) => [.. (T[])value];

    private static T[] CopyElements<T>(StateCopy copy, object value)
    {
        T[] items = [.. (T[])value];
        for (int i = 0; i < items.Length; i++)
        {
            items[i] = (T)copy.CopyPart(items[i])!;
        }

        return items;
    }

    private object? CopyPart(object? part) => part is null or Array { Length: 0 } ? part : CopierOf(part)(this, part);

    /// <summary>A field nearly always holds the same type as the last time, which saves the look-up of its copier.</summary>
    private object? CopyField(object? part, int field)
    {
        if (part is null)
        {
            return null;
        }

        (Type type, Copier copier) = _lastOfField[field];
        if (!ReferenceEquals(type, part.GetType()))
        {
            copier = CopierOf(part);
            _lastOfField[field] = (part.GetType(), copier);
        }

        return copier(this, part);
    }

    private Copier CopierOf(object value)
    {
        nint type = Type.GetTypeHandle(value).Value;
        if (!_copiers.TryGetValue(type, out Copier? copier))
        {
            _copiers[type] = copier = CreateCopier(value.GetType());
        }

        return copier;
    }

    private Copier CreateCopier(Type type)
    {
        if (IsShared(type))
        {
            return static (_, value) => value;
        }

        if (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(List<>) && IsShared(type.GenericTypeArguments[0]))
        {
            return Generic(nameof(CopyList), type.GenericTypeArguments[0]);
        }

        if (type.GetElementType() is not { } element)
        {
            return Compile(type);
        }

        return Generic(IsShared(element) ? nameof(CopyArray) : nameof(CopyElements), element);
    }

    /// <summary>Emits a copy field by field. Reflection, and even MemberwiseClone, would take most of the time of a search.</summary>
    private Copier Compile(Type type)
    {
        var method = new DynamicMethod("Copy", typeof(object), [typeof(StateCopy), typeof(object)], typeof(StateCopy), true);
        ILGenerator code = method.GetILGenerator();
        code.Emit(OpCodes.Ldtoken, type);
        code.Emit(OpCodes.Call, typeof(Type).GetMethod(nameof(Type.GetTypeFromHandle))!);
        code.Emit(OpCodes.Call, typeof(RuntimeHelpers).GetMethod(nameof(RuntimeHelpers.GetUninitializedObject))!);
        OpCode toOwner = type.IsValueType ? OpCodes.Unbox : OpCodes.Castclass;
        foreach (FieldInfo field in FieldsOf(type))
        {
            bool isShared = IsShared(field.FieldType);
            code.Emit(OpCodes.Dup);
            code.Emit(toOwner, type);
            if (!isShared)
            {
                code.Emit(OpCodes.Ldarg_0);
            }

            code.Emit(OpCodes.Ldarg_1);
            code.Emit(toOwner, type);
            code.Emit(OpCodes.Ldfld, field);
            if (!isShared)
            {
                code.Emit(OpCodes.Box, field.FieldType);
                code.Emit(OpCodes.Ldc_I4, _lastOfField.Count);
                _lastOfField.Add(default);
                code.Emit(OpCodes.Call, typeof(StateCopy).GetMethod(nameof(CopyField), Instance)!);
                code.Emit(OpCodes.Unbox_Any, field.FieldType);
            }

            code.Emit(OpCodes.Stfld, field);
        }

        code.Emit(OpCodes.Ret);
        return method.CreateDelegate<Copier>();
    }

    private bool IsShared(Type type) => type.IsPrimitive || Array.Exists(_shared, type.IsAssignableTo)
        || (type.IsValueType && Array.TrueForAll(type.GetFields(Instance), field => IsShared(field.FieldType)));
}
