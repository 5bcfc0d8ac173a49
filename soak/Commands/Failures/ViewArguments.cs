using System.CommandLine;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands.Failures;

/// <summary>The options that select what is shown of one run.</summary>
internal sealed class ViewArguments
{
    private readonly Option<bool> _twice = new("--twice") { Description = "Run it twice and compare; exit code 5 if the two differ." };

    private readonly Option<long?> _until = new("--until")
    {
        Description = "Stop before this step.",
        HelpName = "STEP",
        CustomParser = static result => Parsing.Number<long>(result, "--until", 1, long.MaxValue),
    };

    private readonly Option<bool> _break = new("--break")
    {
        Description = "With --until: break into the debugger there instead of stopping. Waits until one is attached.",
    };

    private readonly Option<bool> _events = new("--events") { Description = "Print the events, as `repro` does except for tests." };
    private readonly Option<bool> _noEvents = new("--no-events") { Description = "Print only the result." };
    private readonly Option<string?> _output = new("--output") { Description = "Write the events to a file.", HelpName = "FILE" };

    private readonly Option<string?> _history = new("--history")
    {
        Description = "Write the requests and answers of the clients, for `simgraph check` (docs/reference/histories.md).",
        HelpName = "FILE",
    };

    private readonly Option<string?> _picture = new("--picture")
    {
        Description = "Write a page that shows what happened on each machine, and what led to the violation, instead of the events.",
        HelpName = "FILE.html",
    };

    private readonly Option<string?> _trace = TraceFile.CreateOption();
    private readonly Option<bool> _stacks = new("--stacks") { Description = "Show the stack that created each leaked object. Slow." };

    /// <summary>For a command that replays scenario runs and prints their events by default.</summary>
    public void AddAllTo(Command command) =>
        Add(command, _twice, _until, _break, _events, _noEvents, _output, _history, _picture, _trace, _stacks);

    /// <summary>For hosted programs, whose output is printed instead of the events.</summary>
    public void AddHostedTo(Command command) => Add(command, _twice, _until, _break, _events, _output, _picture, _trace);

    public ReproOptions Of(ParseResult parsed, bool printsEvents)
    {
        if (parsed.GetValue(_events) && parsed.GetValue(_noEvents))
        {
            throw new UsageException("--events and --no-events exclude each other");
        }

        bool eventsRequested = parsed.GetValue(_events) || parsed.GetValue(_output) is not null;
        bool writesView = (parsed.GetValue(_picture) ?? parsed.GetValue(_trace)) is not null;
        var options = new ReproOptions
        {
            Twice = parsed.GetValue(_twice),
            Until = parsed.GetValue(_until) ?? long.MaxValue,
            Break = parsed.GetValue(_break),
            AreEventsRequested = eventsRequested,
            Events = eventsRequested || (printsEvents && !writesView && !parsed.GetValue(_noEvents)),
            Output = parsed.GetValue(_output),
            History = parsed.GetValue(_history),
            Picture = parsed.GetValue(_picture),
            Trace = parsed.GetValue(_trace),
            Stacks = parsed.GetValue(_stacks),
        };
        options.Validate();
        RunExports.RemoveEarlier(options.Picture, options.Trace);
        return options;
    }

    private static void Add(Command command, params ReadOnlySpan<Option> options)
    {
        foreach (Option option in options)
        {
            command.Options.Add(option);
        }
    }
}
