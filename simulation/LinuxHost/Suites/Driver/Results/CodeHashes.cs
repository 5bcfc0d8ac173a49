using System.Globalization;
using System.Text.RegularExpressions;
using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Choices;

namespace SimGraph.Hosting.Suites.Driver.Results;

// The body of a method matters only to the runs that execute it. A declaration matters to all, because frameworks find controllers,
// handlers and columns by reflection. Three kinds of methods count with their bodies instead, so that adding one changes no other run:
// those that the compiler generates, private ones that their class calls, and tests.
//
// A stored result is reused only if the methods that its run has executed are unchanged. A route may have no such run yet, so its hash
// takes the methods from the call graph. That estimate decides only which routes are searched first.
/// <summary>Hashes the user's assemblies, so that an edit changes only the hashes of what it may affect. Thread-safe.</summary>
internal sealed partial class CodeHashes
{
    private readonly ILookup<int, Body> _bodies;

    /// <param name="modules">The assemblies, with their symbols.</param>
    /// <param name="tests">The <see cref="TestMethod.Name"/> of each test.</param>
    public CodeHashes(IReadOnlyList<ModuleDefinition> modules, IReadOnlySet<string> tests)
    {
        TypeDefinition[] types = [.. modules.SelectMany(static module => module.GetTypes())];
        MethodDefinition[] methods = [.. types.SelectMany(static type => type.Methods).Where(static method => method.HasBody)];
        HashSet<MethodDefinition> called =
            [.. methods.SelectMany(static one => one.Body.Instructions).Select(static one => one.Operand).OfType<MethodDefinition>()];
        _bodies = methods.ToLookup(MethodNumber.Of, BodyOf);
        Sources = [.. _bodies.SelectMany(static same => same).Select(static body => body.Source).OfType<string>().Distinct()];
        Declarations =
        [
            .. modules.SelectMany(DeclarationText.Of),
            .. from type in types
               where !IsGenerated(type)
               let lines = DeclarationText.Of(type).Concat(type.Methods.Where(MayBeDiscovered).Select(DeclarationText.Of))
               select new NamedInput($"the declaration of {SourceNameOf(type)}", Hash(lines)),
        ];

        bool MayBeDiscovered(MethodDefinition method)
        {
            bool isPrivateStep = method is { IsPrivate: true, IsVirtual: false, IsSpecialName: false, HasBody: true }
                && called.Contains(method) && !DeclarationText.HasOwnAttributes(method);
            bool isTest = tests.Contains($"{method.DeclaringType.FullName.Replace('/', '+')}.{method.Name}");
            return !isPrivateStep && !isTest && !method.Name.StartsWith('<');
        }
    }

    /// <summary>All that reflection can find.</summary>
    public IReadOnlyList<NamedInput> Declarations { get; }

    /// <summary>The names of all source files, without their folders.</summary>
    public IReadOnlyList<string> Sources { get; }

    // What a stable name keeps of the compiler's numbering, such as the position of a lambda in its method.
    [GeneratedRegex(@"(?<=__[A-Za-z]*_?|\|_?|<)\d+", RegexOptions.CultureInvariant)]
    private static partial Regex Ordinal { get; }

    /// <summary>Returns a hash for each route: of the names of its calls, and of the methods that their callers can reach.</summary>
    public static ulong[] OfRoutes(CallGraph graph, IEnumerable<IEnumerable<ObservedCall>> routes)
    {
        Dictionary<MethodDefinition, string> known = [];
        return
        [
            .. from calls in routes
               let bodies = graph.ReachedFrom(calls.SelectMany(static call => call.Stack)).Select(HashOf)
               let names = calls.Select(static call => call.Name).Distinct()
               select StableHash.Of(Hash(names.Concat(bodies).Order(StringComparer.Ordinal))),
        ];

        string HashOf(MethodDefinition method) =>
            known.GetValueOrDefault(method) ?? (known[method] = Hash(CodeOf(method).Select(WithoutOrdinals)));

        // One method often maps all routes, and a new lambda in it must not mark the later ones as changed.
        static string WithoutOrdinals(string line) =>
            line.StartsWith(OpCodes.Ldstr.Name, StringComparison.Ordinal) ? line : Ordinal.Replace(line, string.Empty);
    }

    /// <summary>Returns the methods that a run has executed, and the lines of those that its result may show.</summary>
    public IEnumerable<NamedInput> Of(RunInputs inputs)
    {
        Body[] executed = [.. inputs.Methods.SelectMany(number => _bodies[number])];
        return
        [
            .. executed.Select(static body => new NamedInput($"the code of {body.Name}", body.Code)),
            .. from body in executed
               where inputs.Sources.Contains(body.Source)
               select new NamedInput($"a line number in {body.Source}", body.Lines),
        ];
    }

    private static string Hash(IEnumerable<string> lines) => ContentCache.KeyOf([], lines);

    // The name of a file-local type also begins with a bracket, but the user has declared it.
    private static bool IsGenerated(TypeDefinition type) => type.DeclaringType is { } outer
        ? type.Name.StartsWith('<') || IsGenerated(outer)
        : type.Name is ['<', '>', ..] or "<PrivateImplementationDetails>";

    private static string SourceNameOf(TypeDefinition type) =>
        type.DeclaringType is { } outer && IsGenerated(type) ? SourceNameOf(outer) : type.FullName.Replace('/', '.');

    // A lambda or a state machine has the name of its method in brackets, as in <Map>b__3_1 and <PayAsync>d__3.
    private static string SourceNameOf(MethodDefinition method)
    {
        TypeDefinition type = method.DeclaringType;
        if (!type.IsNested && IsGenerated(type))
        {
            return "a type that the compiler generates";
        }

        string name = type is { IsNested: true, Name: ['<', not '>', ..] } ? type.Name : method.Name;
        name = name.StartsWith('<') ? name.TrimStart('<').Split('>')[0] : name;
        return name.StartsWith('.') ? $"a constructor of {SourceNameOf(type)}" : $"{SourceNameOf(type)}.{name}";
    }

    private static string[] CodeOf(MethodDefinition method)
    {
        MethodBody body = method.Body;
        IEnumerable<string> handlers = body.ExceptionHandlers.Select(static one => $"{one.HandlerType} {one.CatchType} "
            + $"{one.TryStart?.Offset} {one.TryEnd?.Offset} {one.FilterStart?.Offset} {one.HandlerStart?.Offset} {one.HandlerEnd?.Offset}");
        IEnumerable<string> variables = body.Variables.Select(static one => MethodNumber.StableNameOf(one.VariableType));
        return [DeclarationText.Of(method), .. variables, .. handlers, .. body.Instructions.Select(TextOf)];
    }

    private static Body BodyOf(MethodDefinition method)
    {
        SequencePoint[] points = [.. method.DebugInformation.SequencePoints.Where(static point => !point.IsHidden)];
        string? path = points.FirstOrDefault()?.Document.Url;
        return new Body(
            SourceNameOf(method),
            Hash(CodeOf(method)),
            Hash([$"{path}", .. points.Select(static point => $"{point.StartLine}")]),
            path?.Split('/', '\\')[^1]);
    }

    // A framework reads the parameters and attributes of a delegate even if it then refuses to call it.
    private static string TextOf(Instruction instruction) => $"{instruction.OpCode.Name} " + instruction.Operand switch
    {
        MethodDefinition target when instruction.OpCode == OpCodes.Ldftn => DeclarationText.Of(target),
        MemberReference member => MethodNumber.StableNameOf(member),
        ParameterDefinition parameter => $"{parameter.Index}",
        Instruction target => $"{target.Offset}",
        Instruction[] targets => string.Join(' ', targets.Select(static target => target.Offset)),
        var value => Convert.ToString(value, CultureInfo.InvariantCulture),
    };

    private sealed record Body(string Name, string Code, string Lines, string? Source);
}
