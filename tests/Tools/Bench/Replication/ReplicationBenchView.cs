using System.Globalization;
using SimGraph.Soak.Rendering;
using Spectre.Console;

namespace SimGraph.Soak.Tools.Bench.Replication;

/// <summary>Tables of the replication benchmark.</summary>
internal sealed class ReplicationBenchView(Terminal terminal)
{
    private const double OneClientTarget = 0.7;
    private const double ManyClientsTarget = 0.3;
    private const double CpuTarget = 4;
    private const double TailTarget = 8;

    public void WriteConditions(ReplicationBenchOptions options, string fileSystem, IReadOnlyList<ClusterContender> contenders)
    {
        terminal.Out.WriteLine(
            $"{fileSystem}; median of {options.Rounds} rounds (a ratio: of the rounds' ratios), turns of {Quantity.Time(options.Slice)} "
                + $"after a warm-up; {WriteBench.PayloadBytes} B a write");
        foreach (ClusterContender contender in contenders)
        {
            terminal.Out.WriteLine($"  {contender.Name}: {contender.Promise}");
        }
    }

    public void WriteRates(int clients, IReadOnlyList<WriteRate> rates, IReadOnlyList<ClusterContender> others, bool isLast)
    {
        BenchView.Head(terminal, $"{clients} {(clients == 1 ? "client" : "clients")}, each writes again at once: acknowledged writes/s, "
            + "and how long a write took");
        Grid grid = FigureGrid.Create(7);
        grid.AddRow(
            string.Empty, "[grey]writes/s[/]", "[grey]p50[/]", "[grey]p90[/]", "[grey]p99[/]", "[grey]p99.9[/]", "[grey]CPU/write[/]");
        foreach (WriteRate rate in rates)
        {
            grid.AddRow(
                Markup.Escape(rate.Name),
                Quantity.About(rate.PerSecond),
                Quantity.Time(rate.Quantile(0.5)),
                Quantity.Time(rate.Quantile(0.9)),
                Quantity.Time(rate.Quantile(0.99)),
                Quantity.Time(rate.Quantile(0.999)),
                string.Create(CultureInfo.InvariantCulture, $"{rate.CpuPerWrite.TotalMicroseconds:0} µs"));
        }

        terminal.Console.Write(grid);
        WriteRate logs = Find(rates, LogCeiling.Three.Name);
        IEnumerable<string> ratios = rates.Where(rate => rate != logs).Select(rate => $"{rate.Name} {Quantity.About(rate.RatioTo(logs))}");
        terminal.Out.WriteLine($"  relative to three logs on this disk: {string.Join("; ", ratios)}");
        WriteRate ours = Find(rates, clients == 1 ? SimGraphCluster.Contender.Name : SimGraphCluster.Shared.Name);
        foreach (ClusterContender other in others)
        {
            AtLeast(other.RatioWanted, Find(rates, other.Name));
        }

        if (clients == 1 || isLast)
        {
            AtLeast(isLast ? ManyClientsTarget : OneClientTarget, logs);
        }

        if (isLast)
        {
            AtMost(CpuTarget, "the CPU time of three logs", ours.CpuPerWrite / logs.CpuPerWrite);
            AtMost(TailTarget, "p50 at p99", ours.Quantile(0.99) / ours.Quantile(0.5));
        }

        void AtLeast(double target, WriteRate other) => BenchView.Target(
            terminal, $"{ours.Name}: at least {target} × {other.Name}: {Quantity.About(ours.RatioTo(other))} ×",
            ours.RatioTo(other) >= target);

        void AtMost(double target, string what, double ratio) =>
            BenchView.Target(terminal, $"{ours.Name}: at most {target} × {what}: {Quantity.About(ratio)} ×", ratio <= target);
    }

    public void WriteFanout(IReadOnlyList<FanoutRate> rates)
    {
        BenchView.Head(
            terminal, $"Fan-out over NetMQ: one member, {FanoutBench.Clients} clients that write at once, read replicas in this process");
        Grid grid = FigureGrid.Create(5);
        grid.AddRow(
            "[grey]read replicas[/]", "[grey]writes/s[/]", "[grey]entries/s applied[/]", "[grey]largest lag[/]",
            "[grey]catch-up time[/]");
        foreach (FanoutRate rate in rates)
        {
            grid.AddRow(
                $"{rate.Replicas}",
                Quantity.About(rate.WritesPerSecond),
                Quantity.About(rate.EntriesPerSecond),
                Quantity.Count((long)rate.LagEntries),
                Quantity.Time(rate.CatchUp));
        }

        terminal.Console.Write(grid);
    }

    public void WriteRecoveries(IReadOnlyList<RecoveryTime> times)
    {
        BenchView.Head(terminal, $"Recovery of one node from an unflushed state, writes of {RecoveryBench.PayloadBytes} B");
        Grid grid = FigureGrid.Create(5);
        grid.AddRow(
            "[grey]entries in the log[/]", "[grey]log[/]", "[grey]log read[/]", "[grey]leads, all applied[/]", "[grey]entries/s[/]");
        foreach (RecoveryTime time in times)
        {
            grid.AddRow(
                Quantity.Count(time.Entries),
                Quantity.Bytes(time.LogBytes),
                Quantity.Time(time.Opened),
                Quantity.Time(time.Applied),
                Quantity.About(time.Entries / time.Applied.TotalSeconds));
        }

        terminal.Console.Write(grid);
    }

    private static WriteRate Find(IReadOnlyList<WriteRate> rates, string name) => rates.First(rate => rate.Name == name);
}
