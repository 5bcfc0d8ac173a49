using System.Globalization;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Rules.Exceptions;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Systems.Faults;

/// <summary>Executes the steps that an operator would: starts, jobs, stops, rolling upgrades and failovers.</summary>
internal sealed class OperatorActions(World world, TimeProvider clock, SystemMachines machines, SystemFaults faults)
{
    public const string NotRefused = "hosted.not-refused";
    public const string JobTimeout = "hosted.job-timeout";

    private const int FailuresWithoutFaultsMax = 3;
    private static readonly TimeSpan RepeatDelay = TimeSpan.FromSeconds(2);

    public static bool Includes(HostedStep step) =>
        step.Action is StepAction.Start or StepAction.Run or StepAction.Stop or StepAction.Upgrade or StepAction.Promote;

    public Task ExecuteAsync(HostedStep step, IReadOnlyList<Machine> targets) => step.Action switch
    {
        StepAction.Start => Task.WhenAll(targets.Select(machine => StartAsync(step, machine))),
        StepAction.Run => Task.WhenAll(targets.Select(machine => RunAsync(step, machine))),
        StepAction.Stop => Task.WhenAll(targets.Select(machine => machines.StopAsync(machine, step.Duration))),
        StepAction.Promote => PromoteAsync(step, machines.ReplicaOf(targets[0])),
        _ => UpgradeAsync(step, targets, static () => Task.CompletedTask),
    };

    /// <summary>Whether the jobs that a step has just run have all ended with exit code 0.</summary>
    public bool HaveSucceeded(IReadOnlyList<Machine> targets) => targets.All(machine => machines.ReplicaOf(machine).Exit?.Code == 0);

    /// <summary>Upgrades one replica after the other. An upgrade that has begun is completed, even after the faults have ended.</summary>
    /// <param name="source">A <see cref="HostedStep"/> or a <see cref="HostedFault"/>.</param>
    /// <param name="targets">The replicas.</param>
    /// <param name="pause">Waits between two replicas.</param>
    public async Task UpgradeAsync(object source, IReadOnlyList<Machine> targets, Func<Task> pause)
    {
        var step = source as HostedStep;
        foreach (Machine machine in targets)
        {
            if (machine != targets[0])
            {
                await pause();
            }

            Replica replica = machines.ReplicaOf(machine);
            SystemFaults.Report(source, MachineFaultKind.Upgrade, machine);
            Action release = machines.HoldOff(machine);
            await faults.StopOrKillAsync(machine);
            machines.Replace(machine, step?.Program ?? replica.Service.Upgrade);
            release();
            await machines.WaitUntilHealthyAsync(machine, step?.Duration, CancellationToken.None);
        }
    }

    private async Task StartAsync(HostedStep step, Machine machine)
    {
        machines.Start(machine, step.Program);
        faults.HealScripted((kind, affected) => affected == machine && FaultKinds.KeepsOff(kind));
        if (step.Duration is { } timeout)
        {
            await machines.WaitUntilHealthyAsync(machine, timeout, CancellationToken.None);
        }
    }

    private async Task PromoteAsync(HostedStep step, Replica standby)
    {
        TimeSpan timeout = step.Duration ?? HangWatch.HangTime;
        string problem = string.Create(
            CultureInfo.InvariantCulture, $"was not promoted within {timeout.TotalSeconds:0.###} virtual seconds");
        await using ITimer timer = clock.CreateTimer(
            _ => standby.Server!.Fail(ViolationClass.Liveness, problem), null, timeout, Timeout.InfiniteTimeSpan);
        await new Promotion(machines, standby, clock).RunAsync();
    }

    private async Task RunAsync(HostedStep step, Machine machine)
    {
        IReadOnlyList<int> tolerated = machines.ServiceOf(machine).ToleratedExitCodes;
        for (int failures = 0; world.Violation is null; await clock.DelayAsync(RepeatDelay, CancellationToken.None))
        {
            // A job that a fault has killed runs again.
            if (await RunOnceAsync(step, machine) is not { } code)
            {
                continue;
            }

            world.Count(code == 0 ? "jobs.succeeded" : "jobs.failed");
            bool isTolerated = tolerated.Contains(code);
            if (machines.Phase != RunPhase.Workload)
            {
                failures++;
            }

            if (code != step.ExitCode && isTolerated && step.Repeats && failures <= FailuresWithoutFaultsMax)
            {
                continue;
            }

            if (!(step.ExitCode is { } expected ? code == expected : code == 0 || isTolerated))
            {
                Fail(step, machine, ViolationClass.Safety, HostedChecks.ExitCode, $"ended with exit code {code}", code);
            }

            return;
        }
    }

    private async Task<int?> RunOnceAsync(HostedStep step, Machine machine)
    {
        TimeSpan timeout = step.Duration ?? HangWatch.HangTime;
        FormattableString outcome = $"has not ended within {timeout.TotalSeconds:0.###} virtual seconds";
        await using ITimer timer = clock.CreateTimer(
            _ => Fail(step, machine, ViolationClass.Liveness, JobTimeout, outcome), null, timeout, Timeout.InfiniteTimeSpan);
        return await machines.RunAsync(machine, step.Program, CancellationToken.None);
    }

    private void Fail(
        HostedStep step, Machine machine, ViolationClass violationClass, string name, FormattableString outcome, int? exitCode = null)
    {
        string arguments = string.Join(' ', (step.Program ?? machines.ServiceOf(machine).Program).Arguments);
        string message = outcome.ToString(CultureInfo.InvariantCulture);
        if (step.ExitCode is { } code and not 0)
        {
            (violationClass, name) = (ViolationClass.Safety, NotRefused);
            message += string.Create(CultureInfo.InvariantCulture, $", but should have refused to work with exit code {code}");
        }

        Violation violation = Violation.OfProgram(violationClass, name, machine.Name, message) with { ExitCode = exitCode };
        world.Fail(violation.With(SectionKind.Note, $"A script has run it with the arguments: {arguments}"));
    }
}
