// A job runs inside the simulator, with a fixed seed and date. So it needs no privileges, opens no real socket, and creates the same bytes
// on every machine that has the same builds of the server and the simulator.

using System.Security.Cryptography;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Scenarios;

/// <summary>A cache of the folders that simulated jobs create, each named by a hash of its inputs. Processes may share it.</summary>
/// <param name="cache">Created when the first folder is added.</param>
/// <param name="launcher">Starts the processes of the jobs.</param>
/// <param name="progress">Receives a message before each job.</param>
internal sealed class DataFolders(string cache, RunLauncher launcher, Action<string> progress) : IDataFolders
{
    private const int PrintedMax = 8;
    private const string LockFile = ".lock";

    private static readonly TimeSpan LockPoll = TimeSpan.FromMilliseconds(100);

    private readonly List<string> _used = [];

    /// <summary>Returns whether a folder that this instance has returned was deleted since the last call.</summary>
    public bool HasLostFolder() => _used.RemoveAll(static folder => !Directory.Exists(folder)) > 0;

    public string Create(InstalledServer server, string what, HostedService job, ServiceVolume data, CancellationToken cancellation)
    {
        HostedService anonymous = job with
        {
            Name = "init",
            Program = ServerCommand.WithSearchPath(server, job.Program),
            Volumes = ServiceFiles.Mount(job.Volumes, data),
            WorkingFolder = job.WorkingFolder ?? "/",
        };
        try
        {
            // The data is in a subfolder, so that the server does not see the manifest. Its name is part of the keys of later jobs.
            string key = KeyOf(server, anonymous, data);
            string entry = Path.Join(cache, key);
            if (!CachedFolder.TryUse(entry))
            {
                Directory.CreateDirectory(cache);
                using FileStream exclusive = Lock(cancellation);
                CachedFolder.Ensure(entry, CacheLimits.DataFolders, empty =>
                {
                    progress(Path.Exists(entry) ? $"Running {what} of {job.Name} again, because {entry} is damaged."
                        : $"Running {what} of {job.Name}; this happens once, and the result is kept in {cache}.");
                    Run(anonymous, new DiskExport(data.Target, Path.Join(empty, key)), $"{what} of '{job.Name}'", cancellation);
                });
            }

            _used.Add(entry);
            return Path.Join(entry, key);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new FormatException($"the data folder of '{job.Name}' cannot be created in {cache}: {e.Message}", e);
        }
    }

    private static string KeyOf(InstalledServer server, HostedService job, ServiceVolume data)
    {
        using FileStream program = File.OpenRead(server.Path);
        return ContentCache.KeyOf(
            SHA256.HashData(program), PlanText.Write(BuildIdentity.Of(typeof(DataFolders).Assembly)),
            PlanText.Write(job with { Volumes = [] }), ServiceFiles.Hash(job.Volumes.Where(volume => volume != data)),
            data.Target, Path.GetFileName(data.Source) ?? string.Empty);
    }

    // The system releases the lock when its process ends, however it ends.
    private FileStream Lock(CancellationToken cancellation)
    {
        const int WouldBlock = 11;
        for (bool isFirst = true; ; isFirst = false)
        {
            cancellation.ThrowIfCancellationRequested();
            try
            {
                return new FileStream(Path.Join(cache, LockFile), FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
            }
            catch (IOException e) when (e.HResult == WouldBlock)
            {
                if (isFirst)
                {
                    progress($"Waiting for another process that creates a data folder in {cache}.");
                }

                cancellation.WaitHandle.WaitOne(LockPoll);
            }
        }
    }

    private void Run(HostedService job, DiskExport export, string subject, CancellationToken cancellation)
    {
        // The data is older than any run that starts on the default date.
        var system = new HostedSystem([job], job.Name) { Start = World.Epoch - TimeSpan.FromDays(1), Duration = TimeSpan.FromHours(12) };
        var request = new HostedRequest(1, SystemPlan.Of(system, new HostedPlan())) { Export = export };
        List<string> printed = [];
        using RunProcess process = launcher.Start(request);
        RunResult result = process.Run(request, new ScenarioRequest { Seed = request.Seed, Abort = cancellation }, Keep);
        cancellation.ThrowIfCancellationRequested();
        if (result.Violation is { } violation)
        {
            string? reason = violation.Name == HostedChecks.ExitCode ? null : $" {violation.Message}";
            throw new FormatException(string.Join('\n', [$"{subject} failed:{reason}", .. printed]));
        }

        void Keep(string line)
        {
            printed.Add($"  {line.Split(" | ", 2)[^1]}");
            printed.RemoveRange(0, Math.Max(0, printed.Count - PrintedMax));
        }
    }
}
