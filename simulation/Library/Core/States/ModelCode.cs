// Finds the code that a search can run, from its IL (rapid type analysis): a virtual method counts if an object of its class exists, and
// the method is called or a library could call it. The search watches only the static fields of this code. Reading all others would run
// their constructors, and would blame the model for what other tests of the process do.

using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.States;

/// <summary>The user's methods that a model can reach, with the static fields and the methods of libraries that they use.</summary>
internal sealed class ModelCode(Type model)
{
    private const BindingFlags Instance = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;
    private const BindingFlags Static = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    // Generic code that calls itself with ever larger types has no end.
    private const int InstantiationsMax = 64;

    private readonly byte[] _signer = model.Assembly.GetName().GetPublicKey() ?? [];
    private readonly Dictionary<Assembly, bool> _isOwn = new() { [typeof(ModelCode).Assembly] = false };
    private readonly Dictionary<(Module Module, int Token), int> _instantiations = [];
    private readonly HashSet<MemberInfo> _seen = [];
    private readonly HashSet<string> _calledVirtuals = [];
    private readonly HashSet<Assembly> _calledLibraries = [];

    /// <summary>The names of the libraries that can run, and so call back. The search itself is one of them.</summary>
    private readonly HashSet<string?> _runningLibraries = [typeof(ModelCode).Assembly.GetName().Name];

    /// <summary>Each with the name of the library that declares its interface or its base method; null if the user's code does.</summary>
    private readonly List<(MethodInfo Method, string? Library)> _virtuals = [];
    private int _read;

    public List<MethodBase> Methods { get; } = [];

    public List<FieldInfo> StaticFields { get; } = [];

    public List<(MethodBase Caller, MethodBase Callee)> LibraryCalls { get; } = [];

    /// <summary>The libraries that it calls, except those of .NET and SimGraph's own.</summary>
    public IEnumerable<Assembly> Packages => _calledLibraries.Where(static library => library != typeof(ModelCode).Assembly
        && library != typeof(object).Assembly && !library.Location.StartsWith(DotNetCode.Folder, StringComparison.Ordinal));

    /// <summary>The class and the method in the source. The compiler puts that name in angle brackets, for the members it makes.</summary>
    public static (Type Type, string Name) SourceOf(MethodBase method)
    {
        Type type = method.DeclaringType!;
        bool isGenerated = type is { Name: ['<', ..], IsNested: true };
        string name = isGenerated && method.Name == nameof(IAsyncStateMachine.MoveNext) ? type.Name : SlotOf(method);
        return (isGenerated ? type.DeclaringType! : type, name.TrimStart('<').Split('>')[0]);
    }

    /// <summary>
    /// Whether an assembly is the user's. The others, called libraries here, are the framework and packages such as those for assertions:
    /// they are signed with another key, and have no symbol file next to them.
    /// </summary>
    public bool IsOwn(Assembly assembly) => _isOwn.TryGetValue(assembly, out bool known) ? known
        : _isOwn[assembly] = assembly.GetName().GetPublicKey() is not [_, ..] key || key.SequenceEqual(_signer) || HasSymbolFile(assembly);

    public bool Calls(Func<MethodBase, bool> isMeant) => LibraryCalls.Exists(call => isMeant(call.Callee));

    /// <summary>Words such as <c>Node.Start can call Task.Run</c>; null if the code has no such call of a library.</summary>
    public string? DescribeCall(Func<MethodBase, bool> isMeant)
    {
        if (LibraryCalls.Find(call => isMeant(call.Callee)) is not ({ } caller, { } callee))
        {
            return null;
        }

        (Type owner, string name) = SourceOf(caller);
        string? type = callee.DeclaringType?.Name.Split('`')[0];
        string member = callee.IsSpecialName ? callee.Name.Split('_')[^1] : callee.Name;
        return $"{owner.Name}.{name} can call {(callee.IsConstructor ? $"new {type}" : $"{type}.{member}")}";
    }

    /// <summary>Notes a type whose objects exist, or the method of a delegate that exists.</summary>
    public void Add(MemberInfo member)
    {
        if (member is { DeclaringType: null } and not Type || !IsOwn(member.Module.Assembly) || !_seen.Add(member))
        {
            return;
        }

        (Module, int) definition = (member.Module, member.MetadataToken);
        if ((_instantiations[definition] = _instantiations.GetValueOrDefault(definition) + 1) > InstantiationsMax)
        {
            return;
        }

        switch (member)
        {
            case Type type:
                AddVirtuals(type);
                break;
            case FieldInfo field:
                StaticFields.Add(field);
                break;
            default:
                Methods.Add((MethodBase)member);
                break;
        }
    }

    /// <summary>Adds all that the known methods can reach.</summary>
    public void Complete()
    {
        do
        {
            while (_read < Methods.Count)
            {
                Read(Methods[_read++]);
            }

            _virtuals.FindAll(one => CanRun(one.Library) || _calledVirtuals.Contains(SlotOf(one.Method))).ForEach(one => Add(one.Method));
        }
        while (_read < Methods.Count);
    }

#pragma warning disable RS0030 // It looks for a real symbol file, outside of any simulated run.
    private static bool HasSymbolFile(Assembly assembly) => File.Exists(Path.ChangeExtension(assembly.Location, ".pdb"));
#pragma warning restore RS0030

    // The name of an explicit implementation begins with that of its interface.
    private static string SlotOf(MethodBase method) => method.Name[(method.Name.LastIndexOf('.') + 1)..];

    /// <summary>The loop of a BackgroundService counts only if the model calls the library that starts it.</summary>
    private bool CanRun(string? library) =>
        library is not null && (library.StartsWith(nameof(System), StringComparison.Ordinal) || _runningLibraries.Contains(library));

    private void AddVirtuals(Type type)
    {
        ILookup<string, Assembly> ofInterfaces = type.GetInterfaces().SelectMany(static face => face.GetMethods())
            .ToLookup(SlotOf, static method => method.Module.Assembly);

        // GetMethods leaves out the explicit implementations of base classes, and the default methods of interfaces.
        IEnumerable<MethodInfo> inherited = ValueShape.LevelsOf(type.BaseType).Concat(type.GetInterfaces()).SelectMany(
            static level => level.GetMethods(Instance).Where(method => method.IsPrivate || (level.IsInterface && !method.IsAbstract)));
        foreach (MethodInfo method in type.GetMethods(Instance).Concat(inherited).Where(one => one.IsVirtual && IsOwn(one.Module.Assembly)))
        {
            _virtuals.AddRange(ofInterfaces[SlotOf(method)].Append(method.GetBaseDefinition().Module.Assembly).Distinct()
                .Select(declarer => (method, IsOwn(declarer) ? null : declarer.GetName().Name)));
        }
    }

    private void Read(MethodBase method)
    {
        if (method.GetCustomAttribute<StateMachineAttribute>() is { } resumed)
        {
            Add(resumed.StateMachineType);
        }

        Type? constrained = null;
        foreach ((OpCode code, MemberInfo member) in UsedMembers.UsesOf(method, static _ => true))
        {
            if (member is MethodBase callee)
            {
                AddCall(method, code, callee);
            }
            else if (member is FieldInfo { IsStatic: true } or Type { IsValueType: true })
            {
                Add(member);
            }

            // The prefix of a call of a static member of an interface names the type that implements it.
            if (member is MethodBase { IsStatic: true } slot && constrained is not null)
            {
                ValueShape.LevelsOf(constrained).SelectMany(static level => level.GetMethods(Static))
                    .Where(one => SlotOf(one) == slot.Name).ToList().ForEach(Add);
            }

            constrained = code == OpCodes.Constrained ? (Type)member : null;
        }
    }

    private void AddCall(MethodBase caller, OpCode code, MethodBase callee)
    {
        // A generic method can create objects of its arguments.
        foreach (Type argument in callee.IsGenericMethod ? callee.GetGenericArguments() : [])
        {
            if (argument is { IsAbstract: false, IsGenericParameter: false } && argument.GetConstructor([]) is not null)
            {
                Add(argument);
            }
        }

        if (!IsOwn(callee.Module.Assembly))
        {
            LibraryCalls.Add((caller, callee));
            if (!callee.IsConstructor && callee.Module.Assembly is var library && _calledLibraries.Add(library))
            {
                _runningLibraries.UnionWith(library.GetReferencedAssemblies().Append(library.GetName()).Select(static one => one.Name));
            }
        }
        else if (callee.IsVirtual && (code == OpCodes.Callvirt || code == OpCodes.Ldvirtftn))
        {
            _calledVirtuals.Add(SlotOf(callee));
        }
        else
        {
            Add(callee);
            if (code == OpCodes.Newobj && callee.DeclaringType is { IsArray: false } created)
            {
                Add(created);
            }
        }
    }
}
