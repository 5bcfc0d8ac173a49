// Observes the calls of all components in a run, and keeps those of one component within a window. It executes inside the run's own calls,
// so it polls their tasks and never awaits them.
//
// Coyote finds races only in the scenarios that it is given, and for a suspected component the best scenario is the failing run. Each
// component reports its own calls, because a decorator around it would not see its position. Payloads are omitted, because no check needs
// them. The replay checks the component's promises, not the verdict of the simulated run.
//
// To add a component, let it report each call to a log from IProbes.OpenInputLog, and add a scenario to properties/Coyote/Zoom.

using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Inputs;
using SimGraph.Simulation.Suites.Zoom;

namespace SimGraph.Soak.Tools.Coyote;

/// <summary>Keeps the newest calls of a window.</summary>
/// <param name="machine">The machine of the component.</param>
/// <param name="component">The component to record.</param>
/// <param name="from">The window's first step.</param>
/// <param name="until">The first step after the window.</param>
/// <param name="callsMax">The maximum number of calls; older ones are dropped.</param>
internal sealed class ZoomRecorder(string machine, string component, long from, long until, int callsMax)
{
    private readonly Dictionary<int, Life> _lives = [];
    private readonly Queue<Kept> _window = new();
    private readonly List<Kept> _unanswered = [];
    private int _count;

    /// <summary>The components seen on each machine.</summary>
    public SortedDictionary<string, SortedSet<string>> SeenComponents { get; } = new(StringComparer.Ordinal);

    /// <summary>Calls in the window that are not kept.</summary>
    public int LeftOut { get; private set; }

    public void Record(RecordedInput input)
    {
        if (!SeenComponents.TryGetValue(input.Machine, out SortedSet<string>? components))
        {
            SeenComponents.Add(input.Machine, components = new SortedSet<string>(StringComparer.Ordinal));
        }

        components.Add(input.Component);
        if (input.Machine != machine || input.Component != component)
        {
            return;
        }

        var call = new Kept(++_count, input);
        MarkCompletedCalls(call.Number);
        if (input.Answer is not null)
        {
            _unanswered.Add(call);
        }

        if (input.Call == ZoomCall.Open)
        {
            _lives[input.Life] = new Life(call);
        }
        else if (input.Step < from)
        {
            Skip(call);
        }
        else if (input.Step < until)
        {
            Keep(call);
        }
    }

    /// <summary>Returns the calls in the window, and the calls that opened their instances. Call it after the run has ended.</summary>
    public IReadOnlyList<ZoomCall> Calls()
    {
        MarkCompletedCalls(before: null);
        var calls = new List<Kept>(_window);
        calls.AddRange(_window.Select(call => call.Input.Life).Distinct().Select(life => _lives[life].Open));
        return [.. calls.OrderBy(static call => call.Number).Select(LineOf)];
    }

    private void Keep(Kept call)
    {
        _window.Enqueue(call);
        if (_window.Count > callsMax)
        {
            Skip(_window.Dequeue());
            LeftOut++;
        }
    }

    // An instance that was opened before the window is replayed from its position at the start of the window.
    private void Skip(Kept call)
    {
        foreach (InputArgument argument in call.Input.Arguments)
        {
            if (argument.Name == ZoomCall.Position)
            {
                _lives[call.Input.Life].Position = argument.Values;
            }
        }
    }

    private void MarkCompletedCalls(int? before)
    {
        for (int i = _unanswered.Count - 1; i >= 0; i--)
        {
            Kept call = _unanswered[i];
            if (call.Input.Answer!.IsCompleted)
            {
                call.Ended = before;
                _unanswered.RemoveAt(i);
            }
        }
    }

    private ZoomCall LineOf(Kept call)
    {
        var arguments = new SortedDictionary<string, long[]>(StringComparer.Ordinal);
        foreach (InputArgument argument in call.Input.Arguments)
        {
            arguments[argument.Name] = [.. argument.Values];
        }

        if (call.Input.Call == ZoomCall.Open && _lives[call.Input.Life].Position is { } position)
        {
            arguments[ZoomCall.Position] = [.. position];
        }

        return new ZoomCall
        {
            Number = call.Number,
            Step = call.Input.Step,
            Life = call.Input.Life,
            Caller = call.Input.Caller,
            Call = call.Input.Call,
            Outcome = OutcomeOf(call.Input.Answer),
            Ended = call.Ended,
            Arguments = arguments,
        };
    }

    private static ZoomOutcome OutcomeOf(Task? answer) => answer?.Status switch
    {
        null or TaskStatus.RanToCompletion => ZoomOutcome.Done,
        TaskStatus.Faulted => ZoomOutcome.Failed,
        TaskStatus.Canceled => ZoomOutcome.Cancelled,
        _ => ZoomOutcome.Pending,
    };

    private sealed class Kept(int number, RecordedInput input)
    {
        public int Number => number;

        public RecordedInput Input => input;

        public int? Ended { get; set; }
    }

    private sealed class Life(Kept open)
    {
        public Kept Open => open;

        public IReadOnlyList<long>? Position { get; set; }
    }
}
