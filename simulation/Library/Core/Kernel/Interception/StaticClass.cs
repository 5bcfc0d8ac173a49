using System.Diagnostics.Tracing;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>A class of which each simulated process has its own static fields.</summary>
internal sealed class StaticClass
{
    private const BindingFlags Declared = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly ConditionalWeakTable<Type, StaticClass?> Known = [];
    private static readonly ConditionalWeakTable<Type, Type?> BridgesOfTests = [];
    private static readonly HashSet<string> SharedAssemblies = PatchedFiles.NamesIn(PatchedFiles.SharedOption);

    private readonly Dictionary<string, int> _indexes;
    private readonly FieldInfo?[] _assignmentMarks;

    private StaticClass(Type type, Type bridge, FieldInfo[] fields)
    {
        (Type, Fields) = (type, fields);
        _indexes = fields.Index().DistinctBy(static one => one.Item.Name)
            .ToDictionary(static one => one.Item.Name, static one => one.Index);
        ModuleInitializer = type.Module.GetType(PatchedFiles.ModuleInitializerType) is { } first && first != type ? first : null;
        IsOfUser = CodeOwners.IsOfUser(type.Assembly);
        Type? ofTests = BridgesOfTests.GetOrAdd(bridge, static bridge => AssemblyLoadContext.GetLoadContext(bridge.Assembly)?.Assemblies
            .Select(static one => one.GetType(PatchedFiles.BridgeType))
            .FirstOrDefault(static one => one?.GetField(PatchedFiles.TestsMark, Declared) is not null));
        _assignmentMarks = Array.ConvertAll(fields, field =>
            (ofTests ?? bridge).GetField(PatchedFiles.AssignmentMarkOf($"{type.FullName}", field.Name), Declared));
        IsOfThread = [.. fields.Select(static field => field.IsDefined(typeof(ThreadStaticAttribute)))];
        Constructor = type.TypeInitializer?.MethodHandle.GetFunctionPointer() ?? 0;
    }

    public Type Type { get; }

    public FieldInfo[] Fields { get; }

    public bool[] IsOfThread { get; }

    /// <summary>The class whose static constructor must begin before any other of its assembly, if there is one.</summary>
    public Type? ModuleInitializer { get; }

    /// <summary>Whether the class is the user's, and not that of a package.</summary>
    public bool IsOfUser { get; }

    /// <summary>The address of its static constructor, or 0. Reflection would call it only once.</summary>
    public nint Constructor { get; }

    /// <summary>Whether the test project lets all processes share the static fields of an assembly.</summary>
    public static bool IsShared(string assembly) => SharedAssemblies.Contains(assembly);

    /// <summary>Returns null if all processes share the static fields of a type.</summary>
    public static StaticClass? Of(Type type) => Known.GetOrAdd(type, static type =>
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        if (type.Module.GetType(PatchedFiles.BridgeType) is not { } bridge || bridge.GetField(PatchedFiles.StaticsMark, Declared) is null
            || IsShared(type.Assembly.GetName().Name!) || PatchedFiles.IsOfCompiler(type.Name))
        {
            return null;
        }

        // An event source registers with the real process, and the address of a fixed field must not move.
        FieldInfo[] fields =
            Array.FindAll(type.GetFields(Declared), static field =>
                !field.IsLiteral && !field.Attributes.HasFlag(FieldAttributes.HasFieldRVA));
        return type.IsAssignableTo(typeof(EventSource)) || type.ContainsGenericParameters
            || Array.Exists(fields, static field => field.IsDefined(typeof(FixedAddressValueTypeAttribute))) ? null
            : new(type, bridge, fields);
    });

    /// <summary>Returns the position in <see cref="Fields"/>, or -1.</summary>
    public int IndexOf(string field) => _indexes.GetValueOrDefault(field, -1);

    /// <summary>Returns an array with the value that a test has assigned to a field outside all runs, as in a setup; else null.</summary>
    public object?[]? FindAssigned(int index) => _assignmentMarks[index]?.GetValue(null) switch
    {
        true => [Fields[index].GetValue(null)],
        var kept => kept as object?[],
    };

    /// <summary>Creates the memory of a field, as an array with one element.</summary>
    public Array CreateCell(int index) =>
        Array.CreateInstance(Fields[index].FieldType is { IsPointer: false, IsFunctionPointer: false } type ? type : typeof(nint), 1);
}
