using SimGraph.Hosting.Model.Coverage;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using SimGraph.Soak.Results;
using Spectre.Console;

namespace SimGraph.Soak.Rendering;

/// <summary>Prints the summary of a campaign.</summary>
internal static class SummaryView
{
    public static void Write(MixReport mix, CampaignHeading heading, bool isVerbose, Terminal terminal)
    {
        IAnsiConsole console = terminal.Console;
        if (terminal.IsInteractive)
        {
            console.MarkupLine($"[bold]{Markup.Escape(heading.Title)}[/]");
            terminal.Out.WriteLine(heading.Subject);
        }

        if (isVerbose)
        {
            foreach (CampaignReport report in mix.Reports)
            {
                WriteDetails(report, hasTitle: mix.Parts.Count > 1, terminal);
            }
        }

        if (!isVerbose || mix.Parts.Count > 1)
        {
            console.WriteLine();
            foreach (string line in BriefSummary.Lines(mix, console.Profile.Width))
            {
                terminal.Out.WriteLine(line);
            }
        }

        CampaignReport sum = mix.Sum();
        GapText.Write(sum.Counters, terminal);
        WriteVerdict(sum, mix.Reports, mix.Shortcoming, isVerbose, console);
    }

    private static void WriteDetails(CampaignReport report, bool hasTitle, Terminal terminal)
    {
        IAnsiConsole console = terminal.Console;
        console.WriteLine();
        if (hasTitle)
        {
            console.MarkupLine($"[bold]Scenario {Markup.Escape(report.Scenario)}[/]");
        }

        WriteNumbers(report, console);
        foreach (string line in ExerciseText.Requests(report.Counters))
        {
            terminal.Out.WriteLine($"  requests to {line}");
        }

        WriteFaults(report, console);
        ToleratedView.Write(report.Counters, terminal);
        WriteProbes(report, console);
        WritePromises(report, terminal.Out);
    }

    private static void WriteNumbers(CampaignReport report, IAnsiConsole console)
    {
        Grid grid = new Grid()
            .AddColumn(new GridColumn().NoWrap().PadLeft(2).PadRight(2))
            .AddColumn(new GridColumn().NoWrap().RightAligned().PadRight(2))
            .AddColumn();
        double wallSeconds = Math.Max(0.001, report.WallTime.TotalSeconds);
        double cpuSeconds = Math.Max(0.001, report.CpuTime.TotalSeconds);
        double virtualSeconds = report.VirtualTime.TotalSeconds;
        grid.AddRow("runs", Quantity.Count(report.Runs), $"{Quantity.Count(report.RunsTwice)} run twice and compared");
        if (report.Sweeps > 0)
        {
            grid.AddRow("sweeps", Quantity.Count(report.Sweeps), "further runs, each with a fault in a rare window");
        }

        grid.AddRow(
            "steps", Quantity.Count(report.Steps + report.RepeatedSteps),
            $"{Quantity.About(report.StepsPerWallSecond)}/s, {Quantity.About(report.StepsPerCpuSecond)} per CPU second");
        if (virtualSeconds > 0)
        {
            grid.AddRow(
                "virtual time", Quantity.Time(report.VirtualTime),
                $"{Quantity.About(virtualSeconds / wallSeconds)} × real time, {Quantity.About(virtualSeconds / cpuSeconds)} × CPU time");
        }

        grid.AddRow("real time", Quantity.Time(report.WallTime), $"{Quantity.Time(report.CpuTime)} of CPU time");
        foreach ((string name, long count) in report.Counters
            .Where(static counter => !counter.Key.StartsWith(HostedChecks.ToleratedPrefix, StringComparison.Ordinal))
            .Where(static counter => !counter.Key.StartsWith(HostedChecks.RequestsPrefix, StringComparison.Ordinal))
            .Where(static counter => !counter.Key.StartsWith(HostedChecks.LeftoverPrefix, StringComparison.Ordinal))
            .Where(static counter => !Premises.Includes(counter.Key) && !RunGaps.Includes(counter.Key))
            .Where(static counter => !PromiseCounters.Includes(counter.Key))
            .OrderBy(counter => counter.Key == Counters.Commits ? 0 : 1))
        {
            string label = name == Counters.Commits ? "commits" : name;
            grid.AddRow(
                Markup.Escape(label), Quantity.Count(count),
                name == Counters.Commits ? $"{Quantity.About(count / cpuSeconds)} per CPU second" : string.Empty);
        }

        console.Write(grid);
    }

    private static void WriteFaults(CampaignReport report, IAnsiConsole console)
    {
        console.WriteLine();
        if (report.Faults.Count == 0)
        {
            console.MarkupLine("[bold]Faults injected[/]: none");
            return;
        }

        Grid grid = new Grid()
            .AddColumn(new GridColumn().PadLeft(2).PadRight(2))
            .AddColumn(new GridColumn().NoWrap().RightAligned().PadRight(2))
            .AddColumn(new GridColumn().NoWrap().RightAligned());
        grid.AddRow("[bold]Faults injected[/]", "[grey]times[/]", "[grey]in runs[/]");
        foreach ((string kind, FaultCount count) in report.Faults)
        {
            grid.AddRow(Markup.Escape(kind), Quantity.Count(count.Total), Quantity.Count(count.Runs));
        }

        console.Write(grid);
    }

    private static void WriteProbes(CampaignReport report, IAnsiConsole console)
    {
        KeyValuePair<string, ProbeCount>[] hit = [.. report.Probes.Where(probe => probe.Value.Hits > 0)];
        string[] missed =
            [.. report.Probes.Where(probe => probe.Value.Hits == 0).Select(probe => probe.Key).Except(report.RequiredProbesMissed)];
        console.WriteLine();
        console.MarkupLine($"[bold]Probes[/]: {hit.Length} hit, {missed.Length + report.RequiredProbesMissed.Count} never hit");
        if (hit.Length > 0)
        {
            Indent(console, string.Join(", ", hit.Select(probe => $"{probe.Key} ({Quantity.ShortCount(probe.Value.Hits)})")), "grey");
        }

        if (missed.Length > 0)
        {
            Indent(console, $"never hit: {string.Join(", ", missed)}", "yellow");
        }

        if (report.RequiredProbesMissed.Count > 0)
        {
            Indent(console, $"required, and never hit: {string.Join(", ", report.RequiredProbesMissed)}", "yellow");
        }
    }

    private static void WritePromises(CampaignReport report, TextWriter output)
    {
        Array.ForEach(PromiseText.Held(report), promise => output.WriteLine($"Held: {promise}"));
        Array.ForEach(PromiseText.Unchecked(report), promise => output.WriteLine($"Not checked: {promise}"));
    }

    private static void WriteVerdict(
        CampaignReport report, IEnumerable<CampaignReport> parts, string? shortcoming, bool isVerbose, IAnsiConsole console)
    {
        console.WriteLine();
        if (shortcoming is not null)
        {
            console.MarkupLine($"[red bold]WARNING: {Markup.Escape(shortcoming)}.[/]");
        }

        if (report.Interrupted)
        {
            console.MarkupLine("[yellow bold]Interrupted.[/] The figures are partial.");
        }

        foreach (CampaignReport part in parts.Where(static part => part.UnfinishedSeeds is not []))
        {
            console.WriteLine($"Unfinished seeds of {part.Scenario}: {string.Join(", ", part.UnfinishedSeeds)}");
        }

        if (report.Accepted.Count > 0)
        {
            console.MarkupLine("[bold]Accepted by the baseline[/]:");
            WriteKinds(report.Accepted, console);
        }

        if (report.Violations.Count == 0)
        {
            bool isInconclusive = shortcoming is not null && !report.Interrupted;
            string? caveat = isInconclusive ? "the result is inconclusive" : HistoryCounters.CaveatOf(report.Counters);
            console.MarkupLine($"[bold]Violations[/]: {(caveat is null ? "[green bold]none[/]" : $"none, but {caveat}")}");
            return;
        }

        long runs = report.Violations.Sum(group => group.Runs);
        int count = report.Violations.DistinctBy(static group => (group.First.Class, ViolationSignature.Of(group.First))).Count();
        string kinds = count == 1 ? "one kind" : $"{count} kinds";
        console.MarkupLine($"[bold]Violations[/]: [red bold]{kinds}, in {Quantity.Count(runs, "run")}[/]");
        if (isVerbose || count > 1)
        {
            WriteKinds(report.Violations, console);
        }
    }

    /// <summary>Several strategies can each have a group of the same kind.</summary>
    private static void WriteKinds(IEnumerable<ViolationGroup> groups, IAnsiConsole console)
    {
        foreach (IGrouping<ViolationClass, ViolationGroup> group in groups.GroupBy(group => group.First.Class).OrderBy(group => group.Key))
        {
            IEnumerable<string> counts = group.GroupBy(static item => ViolationSignature.Of(item.First))
                .Select(static kind => $"{kind.Key} ({Quantity.Count(kind.Sum(static item => item.Runs))})");
            Indent(console, $"{group.Key.ToString().ToLowerInvariant()}: {string.Join(", ", counts)}", "default");
        }
    }

    private static void Indent(IAnsiConsole console, string text, string style) =>
        console.Write(new Padder(new Markup($"[{style}]{Markup.Escape(text)}[/]"), new Padding(2, 0, 0, 0)));
}
