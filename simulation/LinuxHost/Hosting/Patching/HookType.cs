using Mono.Cecil;

namespace SimGraph.Hosting.Patching;

/// <summary>
/// The class <c>System.SimulatorHook</c> that is added to System.Private.CoreLib. The simulator stores function pointers in its public
/// static fields, and patched methods call them.
/// </summary>
internal sealed class HookType
{
    public const string FullName = $"{Namespace}.{Name}";
    public const string IsActive = "IsActive";
    public const string Processor = "Processor";
    public const string Threading = "Threading";
    public const string Refuse = "Refuse";
    public const string ResolveNative = "ResolveNative";
    public const string Process = "Process";
    public const string MapPath = "MapPath";
    private const string Namespace = "System";
    private const string Name = "SimulatorHook";
    private readonly ModuleDefinition _core;
    private readonly Dictionary<string, FieldDefinition> _fields;

    public HookType(ModuleDefinition core, IEnumerable<string> handlers)
    {
        _core = core;
        const TypeAttributes Static = TypeAttributes.Public | TypeAttributes.Abstract | TypeAttributes.Sealed;
        var type = new TypeDefinition(Namespace, Name, Static, core.TypeSystem.Object);
        type.Fields.Add(Field(IsActive, core.TypeSystem.Boolean));
        type.Fields.Add(Field(Processor, new ArrayType(core.TypeSystem.Int32)));
        foreach (string pointer in (string[])[Threading, Refuse, ResolveNative, .. handlers, .. CoreStateStubs.Pointers, Process, MapPath])
        {
            type.Fields.Add(Field(pointer, core.TypeSystem.IntPtr));
        }

        core.Types.Add(type);
        _fields = type.Fields.ToDictionary(field => field.Name);
    }

    private HookType(ModuleDefinition core)
    {
        _core = core;
        _fields = core.GetType(FullName).Fields.ToDictionary(field => field.Name);
    }

    /// <summary>Reads the hook type of an already patched core library.</summary>
    public static HookType Of(ModuleDefinition core) => new(core);

    public FieldDefinition this[string name] => _fields[name];

    /// <summary>Returns a reference to a function pointer field that is valid in the given module.</summary>
    public FieldReference Pointer(string name, ModuleDefinition module)
    {
        if (module == _core)
        {
            return _fields[name];
        }

        AssemblyNameReference? core = module.AssemblyReferences.FirstOrDefault(reference => reference.Name == _core.Assembly.Name.Name);
        if (core is null)
        {
            core = AssemblyNameReference.Parse(_core.Assembly.Name.FullName);
            module.AssemblyReferences.Add(core);
        }

        return new FieldReference(name, module.TypeSystem.IntPtr, new TypeReference(Namespace, Name, module, core));
    }

    private static FieldDefinition Field(string name, TypeReference type)
        => new(name, FieldAttributes.Public | FieldAttributes.Static, type);
}
