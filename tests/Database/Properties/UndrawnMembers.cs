using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.Tests.Properties;

/// <summary>
/// Finds the public options and operations of the system that no scenario draws. It reads the compiled code instead of running seeds, so
/// its result does not depend on which seeds reach a rare draw.
/// </summary>
internal sealed class UndrawnMembers
{
    private readonly ModuleDefinition _scenarios;
    private readonly TypeDefinition[] _system;
    private readonly HashSet<MethodDefinition> _reached = [];
    private readonly ILookup<string, (MethodDefinition Caller, Instruction Call)> _calls;

    public UndrawnMembers(ModuleDefinition scenarios, IEnumerable<ModuleDefinition> system)
    {
        _scenarios = scenarios;
        _system = [.. system.SelectMany(static module => module.GetTypes())];
        Reach();
        _calls = _reached.SelectMany(static method => CallsIn(method).Select(call => (method, call)))
            .ToLookup(static site => KeyOf((MethodReference)site.call.Operand));
    }

    /// <summary>Settable properties of public types named <c>…Options</c> that never get a computed value, or two constants.</summary>
    public IEnumerable<string> Options() =>
        from type in _system
        where type.IsPublic && type.Name.EndsWith("Options", StringComparison.Ordinal)
        from property in type.Properties
        where property.SetMethod is { IsPublic: true } && !Varies(property)
        select NameOf(property);

    /// <summary>Public asynchronous methods of public classes that the scenarios call neither directly nor through the system.</summary>
    public IEnumerable<string> Operations() =>
        from type in _system
        where type.IsPublic && !type.IsInterface
        from method in type.Methods
        where method is { IsPublic: true, IsGetter: false, HasBody: true } && method.ReturnType.Namespace == "System.Threading.Tasks"
            && !_reached.Contains(method)
        select NameOf(method);

    /// <summary>Public subclasses of a request type that no scenario constructs. The system's decoders do not count.</summary>
    public IEnumerable<string> Requests(string baseType) =>
        from type in _system
        where type.IsPublic && type.BaseType?.Name == baseType
            && !Constructions(type).Any(site => site.Caller.Module == _scenarios)
        select type.FullName["SimGraph.".Length..];

    private static string NameOf(IMemberDefinition member) => $"{member.DeclaringType.FullName["SimGraph.".Length..]}.{member.Name}";

    private static string KeyOf(MethodReference method) => method.GetElementMethod() is var open && open.DeclaringType.IsGenericInstance
        ? $"{open.DeclaringType.GetElementType().FullName}::{SlotOf(open)}" : $"{open.DeclaringType.FullName}::{SlotOf(open)}";

    // Explicit implementations have the interface's name as a prefix.
    private static string SlotOf(MethodReference method) => $"{method.Name.Split('.')[^1]}/{method.Parameters.Count}";

    private static IEnumerable<Instruction> CallsIn(MethodDefinition method) =>
        method.HasBody ? method.Body.Instructions.Where(static instruction => instruction.Operand is MethodReference) : [];

    /// <summary>Returns the instructions that produce the value of an initializer; null if they depend on anything but constants.</summary>
    private static string? ConstantOf(Instruction call)
    {
        string text = string.Empty;
        for (Instruction at = call.Previous; at.OpCode != OpCodes.Dup; at = at.Previous)
        {
            bool isConstant = at.OpCode.Code is (>= Code.Ldnull and <= Code.Ldc_R8) or (>= Code.Add and <= Code.Conv_U8) or Code.Ldstr
                or Code.Ldsfld or Code.Newobj || (at.OpCode == OpCodes.Call && at.Operand is MethodReference { HasThis: false });
            if (!isConstant || at.Previous is null)
            {
                return null;
            }

            text += $"{at.OpCode} {at.Operand};";
        }

        return text;
    }

    private IEnumerable<(MethodDefinition Caller, Instruction Call)> Constructions(TypeDefinition type) =>
        type.Methods.Where(static method => method.IsConstructor).Select(KeyOf).Distinct().SelectMany(key => _calls[key])
            .Where(static site => site.Call.OpCode == OpCodes.Newobj);

    /// <summary>The system's own code counts only where it passes on a computed value. The default counts as a constant.</summary>
    private bool Varies(PropertyDefinition property)
    {
        (MethodDefinition Caller, Instruction Call)[] sites = [.. _calls[KeyOf(property.SetMethod)]];
        (MethodDefinition Caller, Instruction Call)[] own = [.. sites.Where(site => site.Caller.Module == _scenarios)];
        bool keepsDefault = Constructions(property.DeclaringType).Count(site => site.Caller.Module == _scenarios) > own.Length
            || _calls[$"{property.DeclaringType.FullName}::<Clone>$/0"].Any(clone => own.Any(site => site.Caller == clone.Caller));
        return sites.Any(static site => ConstantOf(site.Call) is null)
            || own.Select(static site => ConstantOf(site.Call)).Distinct().Count() + (keepsDefault ? 1 : 0) > 1;
    }

    /// <summary>Follows calls from all code of the scenarios. A virtual method counts as called once its type is used at all.</summary>
    private void Reach()
    {
        ILookup<string, MethodDefinition> methods = _system.SelectMany(static type => type.Methods).ToLookup(KeyOf);
        ILookup<string, TypeDefinition> types = _system.ToLookup(static type => type.FullName);
        var pending = new Stack<MethodDefinition>(_scenarios.GetTypes().SelectMany(static type => type.Methods));
        while (pending.TryPop(out MethodDefinition? method))
        {
            if (!_reached.Add(method))
            {
                continue;
            }

            IEnumerable<TypeDefinition> used = method.CustomAttributes
                .Where(static attribute => attribute.AttributeType.Name.EndsWith("StateMachineAttribute", StringComparison.Ordinal))
                .SelectMany(attribute => types[((TypeReference)attribute.ConstructorArguments[0].Value).FullName])
                .Append(method.DeclaringType);
            IEnumerable<MethodDefinition> next = CallsIn(method).SelectMany(call => methods[KeyOf((MethodReference)call.Operand)])
                .Concat(used.SelectMany(static type => type.Methods)
                    .Where(static other => other.IsVirtual || other is { IsConstructor: true, IsStatic: true }));
            foreach (MethodDefinition called in next.Where(called => !_reached.Contains(called)))
            {
                pending.Push(called);
            }
        }
    }
}
