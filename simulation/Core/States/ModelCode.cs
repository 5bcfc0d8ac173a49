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

    // Generic code that calls itself with ever larger types has no end.
    private const int InstantiationsMax = 64;

    private readonly byte[] _signer = model.Assembly.GetName().GetPublicKey() ?? [];
    private readonly Dictionary<Assembly, bool> _isOwn = new() { [typeof(ModelCode).Assembly] = false };
    private readonly Dictionary<(Module Module, int Token), int> _instantiations = [];
    private readonly HashSet<MemberInfo> _seen = [];
    private readonly HashSet<string> _calledVirtuals = [];
    private readonly List<MethodInfo> _uncalledVirtuals = [];
    private int _read;

    public List<MethodBase> Methods { get; } = [];

    public List<FieldInfo> StaticFields { get; } = [];

    public List<(MethodBase Caller, MethodBase Callee)> LibraryCalls { get; } = [];

    /// <summary>The class and the method in the source. The compiler puts that name in angle brackets, for the members it makes.</summary>
    public static (Type Type, string Name) SourceOf(MethodBase method)
    {
        Type type = method.DeclaringType!;
        bool isGenerated = type is { Name: ['<', ..], IsNested: true };
        string name = isGenerated && method.Name == nameof(IAsyncStateMachine.MoveNext) ? type.Name : SlotOf(method);
        return (isGenerated ? type.DeclaringType! : type, name.TrimStart('<').Split('>')[0]);
    }

    /// <summary>The framework and the libraries of assertions are signed, by somebody else than the author of the model.</summary>
    public bool IsOwn(Assembly assembly) => _isOwn.TryGetValue(assembly, out bool known) ? known
        : _isOwn[assembly] = assembly.GetName().GetPublicKey() is not [_, ..] key || key.SequenceEqual(_signer);

    public bool Calls(Func<MethodBase, bool> isMeant) => LibraryCalls.Exists(call => isMeant(call.Callee));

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

            _uncalledVirtuals.FindAll(method => _calledVirtuals.Contains(SlotOf(method))).ForEach(Add);
        }
        while (_read < Methods.Count);
    }

    // The name of an explicit implementation begins with that of its interface.
    private static string SlotOf(MethodBase method) => method.Name[(method.Name.LastIndexOf('.') + 1)..];

    private void AddVirtuals(Type type)
    {
        HashSet<string> ofLibraries =
            [.. type.GetInterfaces().Where(face => !IsOwn(face.Assembly)).SelectMany(static face => face.GetMethods()).Select(SlotOf)];
        IEnumerable<MethodInfo> hidden = ValueShape.LevelsOf(type.BaseType).Concat(type.GetInterfaces()).SelectMany(
            static level => level.GetMethods(Instance).Where(method => method.IsPrivate || (level.IsInterface && !method.IsAbstract)));
        foreach (MethodInfo method in type.GetMethods(Instance).Concat(hidden).Where(static method => method.IsVirtual))
        {
            if (ofLibraries.Contains(SlotOf(method)) || !IsOwn(method.GetBaseDefinition().Module.Assembly))
            {
                Add(method);
            }
            else
            {
                _uncalledVirtuals.Add(method);
            }
        }
    }

    private void Read(MethodBase method)
    {
        if (method.GetCustomAttribute<StateMachineAttribute>() is { } resumed)
        {
            Add(resumed.StateMachineType);
        }

        foreach ((OpCode code, MemberInfo member) in MethodCode.UsesOf(method, static _ => true))
        {
            if (member is MethodBase callee)
            {
                AddCall(method, code, callee);
            }
            else if (member is FieldInfo { IsStatic: true } or Type { IsValueType: true })
            {
                Add(member);
            }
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
