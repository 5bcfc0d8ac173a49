// A job runs inside the simulator, with a fixed seed and date. So it needs no privileges, opens no real socket, and creates the same bytes
// on every machine that has the same builds of the server and the simulator.

using System.Security.Cryptography;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Patching;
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
    private const int Kept = 12;
    private const int PrintedMax = 8;
    private const string Unfinished = ".unfinished-";
    private const string LockFile = ".lock";

    private static readonly TimeSpan LockPoll = TimeSpan.FromMilliseconds(100);

    // A campaign marks its folders in each run, so a folder that is older than this is not in use.
    private static readonly TimeSpan UnusedTime = TimeSpan.FromHours(1);

    private readonly List<string> _used = [];

    /// <summary>Protects the folders that this instance has returned from removal. Returns false if one is gone.</summary>
    public bool MarkAsUsed()
    {
        _used.ForEach(RuntimeCache.MarkAsUsed);
        return _used.RemoveAll(static folder => !Directory.Exists(folder)) == 0;
    }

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
            string folder = Path.Join(cache, KeyOf(server, anonymous, data));
            if (!Directory.Exists(folder))
            {
                Directory.CreateDirectory(cache);
                using FileStream exclusive = Lock(cancellation);
                if (!Directory.Exists(folder))
                {
                    progress($"Running {what} of {job.Name}; this happens once, and the result is kept in {cache}.");
                    RemoveOld();
                    var export = new DiskExport(data.Target, NewUnfinishedPath());
                    Run(anonymous, export, $"{what} of '{job.Name}'", cancellation);
                    Directory.Move(export.Destination, folder);
                }
            }

            _used.Add(folder);
            RuntimeCache.MarkAsUsed(folder);
            return folder;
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

    // The name is unique, because the job of a killed process may still be writing.
    private string NewUnfinishedPath() => Path.Join(cache, Unfinished + Path.GetRandomFileName());

    // Only the owner of the lock calls this. A folder is renamed first, because a folder with a key as its name must be complete.
    private void RemoveOld()
    {
        foreach (DirectoryInfo old in new DirectoryInfo(cache).GetDirectories().OrderByDescending(static one => one.LastWriteTimeUtc)
            .Skip(Kept).Where(static one => DateTime.UtcNow - one.LastWriteTimeUtc > UnusedTime))
        {
            old.MoveTo(NewUnfinishedPath());
        }

        foreach (string left in Directory.GetDirectories(cache, $"{Unfinished}*"))
        {
            RuntimeCache.Try(() => Directory.Delete(left, recursive: true));
        }
    }
}
