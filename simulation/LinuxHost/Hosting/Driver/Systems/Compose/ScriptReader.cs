using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Driver.Systems.Compose;

/// <summary>Reads the key <c>script</c> of <c>x-simgraph</c>.</summary>
/// <param name="selection">Checks the names of services.</param>
/// <param name="programOf">Returns the program that a value of <c>program</c> gives a service.</param>
/// <param name="tests">The name of the machine that runs existing tests, which no file defines; null if there is none.</param>
internal sealed class ScriptReader(ServiceSelection selection, Func<ComposeNode, ComposeNode, HostedProgram> programOf, string? tests)
{
    private const string DropAnswer = "drop-answer";

    /// <summary>The key of each action, and the keys that it takes besides <c>wait</c> and <c>after</c>.</summary>
    private static readonly (string Key, StepAction Action, string[] Options)[] Actions =
    [
        ("heal", StepAction.Heal, ["fault"]),
        ("fault", StepAction.Fault, ["on", "others", "for", "amount"]),
        ("upgrade", StepAction.Upgrade, ["program", "for"]),
        ("start", StepAction.Start, ["program", "for"]),
        ("run", StepAction.Run, ["program", "for", "exit-code", "repeat"]),
        ("stop", StepAction.Stop, ["for"]),
        ("promote", StepAction.Promote, ["for"]),
    ];

    public static string[] FaultNames => [.. Enum.GetValues<MachineFaultKind>().Where(FaultKinds.IsSupported).Select(FaultKinds.NameOf)];

    /// <summary>The place of each step that has been read.</summary>
    public Dictionary<HostedStep, ComposeNode> Places { get; } = new(ReferenceEqualityComparer.Instance);

    /// <summary>Each item with <c>steps</c> is a script. The other items are the steps of one more script.</summary>
    public HostedScript[] Read(ComposeNode list)
    {
        ILookup<bool, ComposeNode> items = list.AsList().ToLookup(static item => (item["steps"] ?? item["phase"]) is not null);
        IEnumerable<HostedScript> scripts = items[true].Select(ReadScript);
        return items[false].Any() ? [new HostedScript([.. items[false].Select(ReadStep)]), .. scripts] : [.. scripts];
    }

    private static void AllowOnly(ComposeNode mapping, string beside, params string[] keys)
    {
        if (mapping.AsMapping().FirstOrDefault(entry => !keys.Contains(entry.Key) && entry.Key is not ['x', '-', ..]) is { } other)
        {
            throw other.Error($"'{other.Key}' cannot be used {beside}");
        }
    }

    private HostedScript ReadScript(ComposeNode script)
    {
        AllowOnly(script, "beside 'phase' or 'steps'; move it into 'steps'", "phase", "steps");
        ComposeNode steps = script["steps"] ?? throw script.Error("a script with a 'phase' needs 'steps'");
        return new HostedScript([.. steps.AsList().Select(ReadStep)]) { Phase = script["phase"]?.AsEnum<ScriptPhase>() ?? default };
    }

    private HostedStep ReadStep(ComposeNode step)
    {
        (string? key, StepAction action, string[]? options) = Array.Find(Actions, one => step[one.Key] is not null);
        if (step.AsMapping().FirstOrDefault(static entry => entry.IsNull) is { } empty)
        {
            throw empty.Error($"'{empty.Key}' has no value");
        }

        AllowOnly(
            step,
            key is null ? $"without one of: {string.Join(", ", Actions.Select(static one => one.Key))}" : $"in a step with '{key}'",
            ["wait", "after", key ?? "wait", .. options ?? []]);
        ComposeNode? targets = key is null || step["heal"]?.Text == "all" ? null : step[key == "fault" ? "on" : key];
        var result = new HostedStep(action, Machines(targets))
        {
            Delay = step["wait"]?.AsDuration() ?? TimeSpan.Zero,
            After = step["after"] is { } after ? ReadEvent(after) : null,
            Others = Machines(step["others"]),
            Duration = step["for"]?.AsDuration(),
            Amount = step["amount"]?.AsNumber(int.MinValue) ?? 0,
            Program = step["program"] is not { } program ? null
                : targets?.AsList().Select(selection.UseMachine).Distinct().ToArray() is [var service] ? programOf(service, program)
                : throw program.Error("a step with 'program' must name one service"),
            ExitCode = step["exit-code"] is not { } code ? 0 : code.Text == "tolerated" ? null : code.AsNumber(0, 255),
            Repeats = step["repeat"]?.AsBoolean() ?? false,
        };
        result = step["fault"] is { } fault ? WithFault(result, fault) : result;
        Places[result] = step;
        return result;
    }

    private static HostedStep WithFault(HostedStep step, ComposeNode fault) =>
        fault.AsOneOf([.. FaultNames, DropAnswer]) != DropAnswer ? step with { Fault = fault.AsEnum<MachineFaultKind>() }
        : step is { Targets: [], After.Name: "request" or "answer" } ? step with { Fault = MachineFaultKind.LoseInFlight }
        : throw fault.Error($"'{DropAnswer}' needs 'after: {{ request: NUMBER, from: CLIENT, to: SERVER }}', and no 'on'");

    private HostedEvent ReadEvent(ComposeNode after)
    {
        if ((after["request"] ?? after["answer"] ?? after["message"]) is { } message)
        {
            AllowOnly(after, $"with '{message.Key}'", message.Key, "from", "to", "containing");
            return new HostedEvent(message.Key, Machine(after["from"] ?? throw after.Error($"'{message.Key}' needs its sender in 'from'")))
            {
                To = after["to"] is { } receiver ? Machine(receiver) : null,
                Containing = after["containing"]?.AsText(),
                Number = message.AsNumber(1),
            };
        }

        string name = after["event"]?.AsText() ?? throw after.Error("'after' needs one of: request, answer, message, event");
        AllowOnly(after, "with 'event'", "event", "on", "number");
        return new HostedEvent(name, Machine(after["on"] ?? throw after.Error("'event' needs its service in 'on'")))
        {
            Number = after["number"]?.AsNumber(1) ?? 1,
        };
    }

    private string[] Machines(ComposeNode? names) => [.. names?.AsList().Select(Machine) ?? []];

    private string Machine(ComposeNode name)
    {
        if (name.AsText() != tests)
        {
            selection.UseMachine(name);
        }

        return name.AsText();
    }
}
