using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;

namespace SimGraph.Soak.TestSuites;

// Generated requests fill what the tests leave, so their search follows the first runs of the tests. It must not also wait for their
// later passes and seeds. So if a web project is among the assemblies, all get their first pass before any gets more.
/// <summary>Runs the campaigns of several assemblies, and divides the time among them.</summary>
internal sealed class CampaignQueue(
    SuiteOptions options, SuiteDeadline? deadline, Action<string, SuiteProgress>? progress, CancellationToken cancellation) : IDisposable
{
    private readonly Func<SearchLimit> _timeLeft = new SearchLimit(options.Time, options.CpuTime).Start();
    private readonly Queue<(string Path, TestAssembly Assembly, SuiteCampaign Campaign, Lazy<GeneratedSuite>? Generated)> _begun = [];
    private readonly List<TestAssembly> _open = [];
    private readonly List<Route> _covered = [];
    private SuiteReport _all = new([], [], TimeSpan.Zero);

    /// <summary>Opens an assembly. If it gets generated requests, the options become those for their trials.</summary>
    public delegate TestAssembly Opener(string path, ref SuiteOptions options, out Lazy<GeneratedSuite>? generated);

    public required Opener Open { get; init; }

    public required Func<string, bool> IsApplication { get; init; }

    /// <summary>Adds what the report of an assembly lacks.</summary>
    public required Func<SuiteReport, string, SuiteReport> Complete { get; init; }

    /// <exception cref="UsageException">No assembly has tests that can be listed.</exception>
    public SuiteReport Run(string[] paths, IReadOnlyList<SkippedProject> skipped)
    {
        _all = _all with { Skipped = skipped };
        bool isSplit = options.InjectsFaults && paths.Length > 1 && paths.Any(IsApplication);
        foreach ((int index, string path) in paths.Index().TakeWhile(_ => !cancellation.IsCancellationRequested))
        {
            SuiteOptions part = isSplit
                ? PartOf(_timeLeft(), paths.Length - index, paths[index..])
                : PartOf(new(options.Time, options.CpuTime), paths.Length, paths[index..]);
            Try(path, mayFail: _all.Tests.Count + _begun.Count > 0 || index < paths.Length - 1, () => Begin(path, part, isSplit));
        }

        while (_begun.Select(static one => one.Path).ToArray() is [var next, ..] waiting)
        {
            Try(next, mayFail: true, () => FinishNext(PartOf(_timeLeft(), waiting.Length, waiting)));
        }

        return _all;
    }

    public void Dispose() => _open.ForEach(static assembly => assembly.Dispose());

    // Half of the time is divided equally, and half by size, which estimates the number of tests before they are listed.
    private static double ShareOfFirst(string[] paths)
    {
        double[] sizes = [.. paths.Select(static path => new FileInfo(path) is { Exists: true } file ? file.Length + 1.0 : 1)];
        return ((1.0 / sizes.Length) + (sizes[0] / sizes.Sum())) / 2;
    }

    private SuiteOptions PartOf(SearchLimit whole, int parts, string[] waiting)
    {
        deadline?.Share = ShareOfFirst(waiting);
        return options with { Deadline = deadline, Time = Part(whole.Time), CpuTime = Part(whole.CpuTime) };

        TimeSpan? Part(TimeSpan? time) => time < TimeSpan.Zero ? TimeSpan.Zero : time / parts;
    }

    private void Begin(string path, SuiteOptions part, bool onlyFirstPass)
    {
        string name = Path.GetFileNameWithoutExtension(path);
        if (deadline?.Listing == TimeSpan.Zero)
        {
            _all = _all with { Skipped = [.. _all.Skipped, SkippedProject.Late(name)] };
            return;
        }

        Lazy<GeneratedSuite>? generated = null;
        part = part with { Covered = IsApplication(path) ? [.. _covered] : [] };
        TestAssembly OpenWithRequests() => Open(path, ref part, out generated);
        _open.Add(deadline?.Open(OpenWithRequests) ?? OpenWithRequests());
        var campaign = new SuiteCampaign(_open[^1], part, TimeProvider.System, now => progress?.Invoke(name, now));
        _covered.AddRange(
            from route in BuiltSuites.Checked(() => campaign.Begin(onlyFirstPass, cancellation), cancellation)
            where !IsApplication(path) && route.IsReached && !route.Gaps.Contains(RequestGaps.NoSuccess)
            select route.Route);
        _begun.Enqueue((path, _open[^1], campaign, generated));
        if (!onlyFirstPass)
        {
            FinishNext(limits: null);
        }
    }

    private void FinishNext(SuiteOptions? limits)
    {
        (string path, _, SuiteCampaign campaign, Lazy<GeneratedSuite>? generated) = _begun.Dequeue();
        SuiteReport one = BuiltSuites.Checked(() => campaign.Finish(limits, cancellation), cancellation);
        _all = _all.Plus(Complete(generated?.Value.AddTo(one, options.IsSelected) ?? one, path));
    }

    private void Try(string path, bool mayFail, Action work)
    {
        try
        {
            work();
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            // The campaigns that have begun still report what they have found.
        }
        catch (UsageException exception) when (mayFail)
        {
            // One assembly that cannot run must not cost the findings of the others.
            string reason = exception.Message.Replace("\n ", string.Empty, StringComparison.Ordinal);
            _all = _all with { Skipped = [.. _all.Skipped, new SkippedProject(Path.GetFileNameWithoutExtension(path), reason)] };
        }

        // An open assembly keeps its warm processes.
        foreach (TestAssembly finished in _open.Except(_begun.Select(static one => one.Assembly)).ToArray())
        {
            _open.Remove(finished);
            finished.Dispose();
        }
    }
}
