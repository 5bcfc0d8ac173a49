using System.Collections;
using System.Reflection;
using System.Reflection.Emit;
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

    private readonly Dictionary<Type, Copier> _copiers = [];
    private Copier? _copyNode;

    private delegate object Copier(StateCopy copy, object value);

    public T Of<T>(T root)
        where T : class => (T)(root is CoreNode ? _copyNode ??= Compile(typeof(CoreNode)) : CopierOf(root.GetType()))(this, root);

    private static IEnumerable<FieldInfo> FieldsOf(Type? type) =>
        type is null ? [] : type.GetFields(Instance | BindingFlags.DeclaredOnly).Concat(FieldsOf(type.BaseType));

    private static Array CopyElements(StateCopy copy, object value)
    {
        var items = (Array)((Array)value).Clone();
        for (int i = 0; i < items.Length; i++)
        {
            items.SetValue(copy.CopyPart(items.GetValue(i)), i);
        }

        return items;
    }

    private object? CopyPart(object? part) => part is null or Array { Length: 0 } ? part : CopierOf(part.GetType())(this, part);

    private Copier CopierOf(Type type)
    {
        if (!_copiers.TryGetValue(type, out Copier? copier))
        {
            _copiers[type] = copier = IsShared(type) ? static (_, value) => value
                : !type.IsArray ? Compile(type)
                : IsShared(type.GetElementType()!) ? static (_, value) => ((Array)value).Clone()
                : CopyElements;
        }

        return copier;
    }

    /// <summary>Emits a shallow copy whose mutable fields are then copied. Reflection would take most of the time of a search.</summary>
    private Copier Compile(Type type)
    {
        var method = new DynamicMethod("Copy", typeof(object), [typeof(StateCopy), typeof(object)], typeof(StateCopy), true);
        ILGenerator code = method.GetILGenerator();
        code.Emit(OpCodes.Ldarg_1);
        code.Emit(OpCodes.Call, typeof(object).GetMethod(nameof(MemberwiseClone), Instance)!);
        foreach (FieldInfo field in FieldsOf(type).Where(field => !IsShared(field.FieldType)))
        {
            OpCode toOwner = type.IsValueType ? OpCodes.Unbox : OpCodes.Castclass;
            code.Emit(OpCodes.Dup);
            code.Emit(toOwner, type);
            code.Emit(OpCodes.Ldarg_0);
            code.Emit(OpCodes.Ldarg_1);
            code.Emit(toOwner, type);
            code.Emit(OpCodes.Ldfld, field);
            code.Emit(OpCodes.Box, field.FieldType);
            code.Emit(OpCodes.Call, typeof(StateCopy).GetMethod(nameof(CopyPart), Instance)!);
            code.Emit(OpCodes.Unbox_Any, field.FieldType);
            code.Emit(OpCodes.Stfld, field);
        }

        code.Emit(OpCodes.Ret);
        return method.CreateDelegate<Copier>();
    }

    private bool IsShared(Type type) => type.IsPrimitive || Array.Exists(_shared, type.IsAssignableTo)
        || (type.IsValueType && Array.TrueForAll(type.GetFields(Instance), field => IsShared(field.FieldType)));
}
