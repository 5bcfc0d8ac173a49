using SimGraph.Hosting.Model.Channel;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Driver.Launching;

/// <summary>Finds the first event in which a run differs between a warm and a new process, and the stacks that produced it.</summary>
internal static class FirstDifference
{
    private const int EventsMax = 1_000_000;

    /// <summary>Executes a request in a process of one kind.</summary>
    public delegate RunResult Runner(HostedRequest request, Func<RunProcess, HostedRequest, RunResult> run);

    /// <summary>Repeats the run twice in each kind of process: to compare the events, and up to the first different one.</summary>
    public static string Describe(HostedRequest request, Runner inWarm, Runner inNew, CancellationToken abort)
    {
        List<TraceRecord> warm = Record(inWarm, request, abort), fresh = Record(inNew, request, abort);
        int same = warm.Zip(fresh).TakeWhile(static pair => IsSame(pair.First, pair.Second)).Count();
        if (same == warm.Count && same == fresh.Count)
        {
            return "The difference is only in the order of steps, or did not occur again.";
        }

        return $"The first different event is, in a warm process:\n  {WithStack(inWarm, warm.ElementAtOrDefault(same))}\n"
            + $"and in a new process:\n  {WithStack(inNew, fresh.ElementAtOrDefault(same))}";

        string WithStack(Runner runner, TraceRecord? happened)
        {
            if (happened is null)
            {
                return "none, the run has ended";
            }

            HostedRequest shorter = request with { StackAtEvent = happened.Number, StopAtStep = happened.Step + 1 };
            string? stack = Record(runner, shorter, abort).Find(again => again.Number == happened.Number)?.Text;
            return $"{RunComparison.Describe(happened)}\n{stack ?? "   (not on a thread of a program)"}";
        }
    }

    private static List<TraceRecord> Record(Runner runner, HostedRequest request, CancellationToken abort)
    {
        var events = new List<TraceRecord>();
        var caller = new ScenarioRequest { Seed = request.Seed, Abort = abort, TraceListener = Add };
        runner(request with { SendsEvents = true }, (process, run) => process.Run(run, caller, static _ => { }));
        return events;

        void Add(TraceRecord happened)
        {
            // Notes are not part of the hash.
            if (happened.Kind != TraceKind.Note && events.Count < EventsMax)
            {
                events.Add(happened);
            }
        }
    }

    private static bool IsSame(TraceRecord left, TraceRecord right) =>
        left.WithoutDetails() with { Number = 0, Cause = 0 } == right.WithoutDetails() with { Number = 0, Cause = 0 };
}
