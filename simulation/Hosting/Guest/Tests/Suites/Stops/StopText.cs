using System.Diagnostics;
using System.Globalization;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Hosting.Model.Violations;

namespace SimGraph.Hosting.Guest.Tests.Suites.Stops;

/// <summary>Describes work that outlives a stop, as a list of moments with their source lines.</summary>
internal sealed class StopText(HostedProcess process, OwnCode own)
{
    private const string PassToken = "Cancel a token in the stop, pass it to every wait of the work, and await the work.";
    private const string DisposeTimer = "Dispose the timer in the Dispose of a service, which the host then calls.";
    private const string UseService = "Hand the work to a hosted service that ends or awaits it in StopAsync.";

    /// <summary>A failed test runs again to be described, but a service does not.</summary>
    public bool HasLines => process.Tests is not { Run.IsDescribed: false };

    private TimeSpan Now => process.Machine.World.Now;

    public static (StopVerdict, string) Overlaps(ObservedStop stop, OwnerCall second)
    {
        Exception? failure = (second.Result?.Exception ?? stop.Call.Result?.Exception)?.InnerException;
        string title = $"{stop.Name} {(second.HasFailed || stop.Call.HasFailed ? "fails" : "hangs")} if a second call overlaps the first";
        string? cause = failure is null ? null : $"{TestFailureText.Of(failure).Message}\n";
        var verdict = new StopVerdict(title, stop.FullName, IsError: false) { Classes = [StartedWork.NameOf(stop.Owner.Type)] };
        return (verdict, $"{cause}Repair: Keep the task of the first call, and return it again.");
    }

    public (StopVerdict, string) TimesOut(ObservedStop stop, StartedWork work) =>
        Compose(stop, work, $"{stop.Name} times out, because {work.Name} does not end", isError: true, PassToken);

    public (StopVerdict, string) Hangs(ObservedStop stop, StartedWork work)
    {
        // The finding is about the stop, and so does not stand for other findings about the work.
        (StopVerdict verdict, string story) =
            Compose(stop, work, $"{stop.Name} hangs if it is called earlier", isError: false, PassToken, Waiting(work));
        return (verdict with { Classes = [StartedWork.NameOf(stop.Owner.Type)] }, story);
    }

    public (StopVerdict, string) Continues(ObservedStop stop)
    {
        StartedWork work = stop.Activity!.Value.Work;
        string repair = stop.IsAwaited
            ? $"Keep the {(work.IsTimer ? "timer, and await its disposal" : "task, and await it")} in {stop.Call.Method}."
            : $"Wait for the work in {stop.Call.Method}, or offer a DisposeAsync that awaits it.";
        bool isError = stop is { IsAwaited: true, Successor: null };
        return Compose(stop, work, $"{work.Name} still runs after {stop.Name} has returned", isError, repair);
    }

    public (StopVerdict, string) NeverEnds(ObservedStop stop, StartedWork work, bool isError)
    {
        string repair = work.IsTimer ? $"Dispose the timer in {stop.Call.Method}, after the work that may create it." : PassToken;
        if (work.Call.Origin?.Owner is { } child && child != stop.Owner)
        {
            repair = $"Stop the {StartedWork.NameOf(child.Type)} in {stop.Call.Method}.";
        }

        return Compose(stop, work, $"{work.Name} does not end after {stop.Name}", isError, repair, Waiting(work));
    }

    private (StopVerdict, string) Compose(
        ObservedStop stop, StartedWork work, string title, bool isError, string repair, StopStep? last = null)
    {
        string starter = work.Call switch
        {
            { Method: ".ctor" } => "the constructor",
            { IsOfHost: true, Method: "ProcessRequestAsync" } => "a request",
            _ => work.Call.Method,
        };
        string? moved = process.Tests?.Run.Stop is { Wait: not null } ? ", earlier than in the test" : null;
        StopStep?[] all =
        [
            new(work.At, $"{starter} starts {work.Name}", PlaceIn(work.Stack)),
            new(stop.Began, $"{stop.Call.Method} is called{moved}", PlaceIn(stop.Stack)),
            stop.Ended is { } end ? new(end, $"{stop.Call.Method} {(stop.HasTimedOut ? "times out" : "returns")}", null) : null,
            stop.Activity is { } late ? new(late.At, $"{late.Work.Name} {late.Action}", late.Place) { IsOfWork = true } : null,
            last is null ? null : last with { IsOfWork = true },
        ];
        StopStep[] lines = [.. all.OfType<StopStep>().OrderBy(static line => line.At)];
        int width = lines.Max(static line => line.Text.Length);
        IEnumerable<string> story = lines.Select(line => string.Create(
            CultureInfo.InvariantCulture, $"{(line.At - lines[0].At).TotalSeconds,7:0.000} s  {line.Text.PadRight(width)}  {line.Place}"));

        // All applications have the same host, so its work identifies the finding.
        var verdict = new StopVerdict(title, stop.Owner.IsHost ? $"{stop.Name}: {work.Name}" : stop.FullName, isError)
        {
            Classes = [StartedWork.NameOf(stop.Owner.Type), work.ClassName],
            Steps = lines,
        };
        repair = stop.Owner.IsHost ? (work.IsTimer ? DisposeTimer : UseService) : repair;
        return (verdict, string.Join('\n', story.Select(static line => line.TrimEnd()).Append($"Repair: {repair}")));
    }

    /// <summary>Returns the line at which the work waits; null unless the run is described.</summary>
    public string? AwaitOf(StartedWork work)
    {
        using var source = new AwaitLines(process.Command.Program);
        return HasLines && AsyncFrame.In(work.Handle) is [var frame] && source.Find(frame) is var (file, line)
            ? $"{Path.GetFileName(file)}:{line}"
            : null;
    }

    private StopStep Waiting(StartedWork work) => new(Now, $"{work.Name} {(work.IsTimer ? "is still set" : "still waits")}", AwaitOf(work));

    public string? PlaceIn(StackTrace? stack) =>
        stack?.GetFrames().FirstOrDefault(frame => frame.GetFileLineNumber() > 0 && own.Contains(frame.GetMethod())) is { } first
            ? $"{Path.GetFileName(first.GetFileName())}:{first.GetFileLineNumber()}"
            : null;
}
