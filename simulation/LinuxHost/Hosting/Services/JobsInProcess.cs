using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Guest.Systems;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Posix;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Services;

/// <summary>Runs each job as a scenario of its own on the calling thread, so that a test needs no private runtime.</summary>
internal sealed class JobsInProcess : IJobRunner
{
    public string Cache { get; } = CacheFiles.FolderOfUser();

    public RunResult RunJob(HostedRequest request, Action<string> print, CancellationToken abort)
    {
        RunCalendar calendar = request.Plan.Calendar;
        FirstBootRun? firstBoot = request.FirstBootFolder is { } folder ? new(folder) : null;
        var world = new World(
            new() { Seed = request.Seed, Start = calendar.Start(), VirtualTimeMax = calendar.Duration!.Value, Abort = abort });
        RunResult result = world.Run(async (_, _) =>
        {
            var run = (ILibraryRun)world.Interceptor!;
            IProgramOutput output = firstBoot is null ? new Lines(print) : firstBoot;
            SystemMachines machines = new RunServices(run, request.Plan) { Output = output }.Machines;
            if (firstBoot is not null)
            {
                await firstBoot.RunAsync(machines, run.Kernel);
                return;
            }

            machines.Start(machines.All[0]);
            await machines.WaitUntilAsync(() => machines.Replicas[0].Exit is not null);
        });
        if (result is { Violation: null, Stopped: false })
        {
            request.Export?.Write(world.Machines[0].Disk.Image);
            firstBoot?.Save();
        }

        return result;
    }

    private sealed class Lines(Action<string> print) : IProgramOutput
    {
        public void Write(TimeSpan time, string machine, bool isError, string text) => Array.ForEach(text.Split('\n'), print);
    }
}
