using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Soak.Rendering;
using Spectre.Console;

namespace SimGraph.Soak.TestSuites;

/// <summary>Shows the progress of a search of tests: a status line on a terminal, and otherwise a line now and then.</summary>
internal sealed class SuiteProgressView(Terminal terminal, TimeProvider clock, bool searches)
{
    private const int SlowLinesMax = 10;
    private const string EraseRestOfLine = "\e[K";

    private static readonly TimeSpan FirstLine = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan SweepInterval = TimeSpan.FromSeconds(25);

    private readonly long _start = clock.GetTimestamp();
    private readonly Lock _gate = new();
    private readonly ProgressSchedule _schedule = new(isVerbose: false);
    private readonly HashSet<string> _obstructed = [];
    private readonly HashSet<string> _named = [];
    private string _state = "preparing the tests";
    private bool _hasEnded;

    private string Status => $"{Quantity.Time(clock.GetElapsedTime(_start))}: {_state}";

    public T Watch<T>(Func<Action<string, SuiteProgress>, T> explore)
    {
        if (terminal.IsInteractive)
        {
            return terminal.Console.Status().Start("Preparing the tests", status => explore((assembly, progress) =>
            {
                Update(assembly, progress, terminal.Console.WriteLine);
                status.Status(Markup.Escape(Status));
            }));
        }

        // A campaign reports nothing while it lists its tests or reviews its findings.
        using ITimer? timer = searches ? clock.CreateTimer(_ => OnTimer(), null, FirstLine, SweepInterval) : null;
        try
        {
            return explore(OnProgress);
        }
        finally
        {
            lock (_gate)
            {
                _hasEnded = true;
            }
        }
    }

    /// <summary>Prints lines of safe text at once, above the status line and without wrapping them.</summary>
    public void Print(params string[] lines)
    {
        if (terminal.IsInteractive)
        {
            terminal.Console.Write(new ControlCode(string.Concat(lines.Select(static line => $"{EraseRestOfLine}{line}\n"))));
            return;
        }

        lock (_gate)
        {
            if (!_hasEnded)
            {
                Array.ForEach(lines, terminal.Out.WriteLine);
                terminal.Out.Flush();
            }
        }
    }

    private void OnTimer()
    {
        try
        {
            Print(Status);
        }
        catch (IOException)
        {
            // The report meets the same failure, on a thread that can handle it.
        }
    }

    private void OnProgress(string assembly, SuiteProgress progress)
    {
        Update(assembly, progress, terminal.Error.WriteLine);
        bool hasNewName = _named.Count < SlowLinesMax && progress.Slow.Any(_named.Add);
        if ((!searches && _schedule.TryTake(clock.GetElapsedTime(_start))) || hasNewName)
        {
            Print(Status);
        }
    }

    private void Update(string assembly, SuiteProgress progress, Action<string> warn)
    {
        string? slow = progress.Slow is [] ? null : $"; slow: {FindingText.List(progress.Slow)}";
        _state = TestText.Line($"{assembly}: {Describe(progress)}{slow}");

        // What stops one test often stops all, and the report comes only after each has been tried.
        if (progress.Obstacle is var (test, message) && _obstructed.Add(assembly))
        {
            warn($"{TestText.Line(test)}: {TestText.Headline(message)}");
        }
    }

    private static string Describe(RouteProgress search)
    {
        string? begun = search.Begun > 0 ? $", {Quantity.Count(search.Begun)} begun" : null;
        string bound = search.IsLimit ? "at most" : "about";
        string? left = search.Left switch
        {
            null => null,
            { TotalMinutes: < 1 } time => $", {bound} {Math.Max(1, (int)time.TotalSeconds)} s left",
            { } time => $", {bound} {Quantity.Time(time)} left",
        };
        return $"{Quantity.Count(search.Done)} of {Quantity.Count(search.Routes, "route")} done{begun}{left}";
    }

    private static string Describe(SuiteProgress progress) => progress switch
    {
        { IsExplaining: true } => "shrinking and confirming the findings",
        { Search: { } search } => Describe(search),
        { Reached: { } reached } => $"first run of {Quantity.Count(reached)} of {Quantity.Count(progress.Tests)} tests",
        _ => $"{Quantity.Count(progress.Runs, "run")}, "
            + $"findings in {Quantity.Count(progress.Failing)} of {Quantity.Count(progress.Tests, "test")}",
    };
}
