// A job runs inside the simulator, with a fixed seed and date. So it needs no privileges, opens no real socket, and creates the same bytes
// on every machine that has the same builds of the server and the simulator.
//
// The jobs are the first boot of an image, and PostgreSQL's initdb with its init scripts. Their date is 2025-12-31. What they write is
// cached in ~/.cache/simgraph/data until their inputs change. The cache may be deleted at any time.

using System.Security.Cryptography;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Scenarios;

/// <summary>A cache of the folders that simulated jobs create, each named by a hash of its inputs. Processes may share it.</summary>
/// <param name="cache">Created when the first folder is added.</param>
/// <param name="launcher">Executes the jobs.</param>
/// <param name="progress">Receives a message before each job.</param>
internal sealed class DataFolders(string cache, IJobRunner launcher, Action<string> progress) : IDataFolders
{
    private const int PrintedMax = 8;
    private const string LockFile = ".lock";

    private static readonly TimeSpan LockPoll = TimeSpan.FromMilliseconds(100);

    private readonly List<string> _used = [];

    // Each runner schedules a job in its own way, and a run must not depend on which of them has filled the cache.
    private string Build => $"{launcher.GetType().Name} {PlanText.Write(BuildIdentity.Of(typeof(DataFolders).Assembly))}";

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

        // The data is in a subfolder, so that the server does not see the manifest. Its name is part of the keys of later jobs.
        string entry = Ensure(what, job.Name, () => KeyOf(server, anonymous, data), Fill, cancellation);
        return Path.Join(entry, Path.GetFileName(entry));

        void Fill(string empty, string key)
        {
            HostedRequest request = RequestOf(anonymous) with { Export = new DiskExport(data.Target, Path.Join(empty, key)) };
            Run(request, $"{what} of '{job.Name}'", isAccepted: static _ => false, cancellation);
        }
    }

    public string Generate(string service, string tool, string[] arguments, CancellationToken cancellation)
    {
        const string Output = "output";
        string Key() => ContentCache.KeyOf(File.ReadAllBytes(tool), arguments);
        return Path.Join(Ensure(Path.GetFileName(tool), service, Key, Fill, cancellation), Output);

        void Fill(string empty, string key)
        {
            if (ToolProcess.Run(tool, [.. arguments, Path.Join(empty, Output)], "/", cancellation) is (not 0, _, var error))
            {
                throw new IOException($"{tool} failed: {error.Trim()}");
            }
        }
    }

    /// <summary>Boots the service of an image alone. Returns null if it does not become healthy, or does not stop.</summary>
    /// <exception cref="UsageException">The simulator cannot run the image, or the cache cannot be written.</exception>
    public FirstBoot? Boot(HostedService service, CancellationToken cancellation)
    {
        var job = new HostedService(service.Name, service.Program)
        {
            Aliases = service.Aliases,
            Health = service.Health,
            Volumes = service.Volumes,
            WorkingFolder = service.WorkingFolder,
            StopSignal = service.StopSignal,
        };

        // A grace period that is too short for a clean stop applies only to the runs.
        job = service.StopTimeout > job.StopTimeout ? job with { StopTimeout = service.StopTimeout } : job;
        return FirstBoot.Read(Ensure("the first boot", job.Name, Key, Fill, cancellation));

        string Key()
        {
            HostedProgram portable = job.Program with { Path = ImageRoot.Unresolved, Root = job.Program.Root! with { Archive = null } };
            return ContentCache.KeyOf(
                [], Build, PlanText.Write(job with { Program = portable, Volumes = [] }), ServiceFiles.Hash(job.Volumes),
                string.Concat(job.Volumes.Select(static volume => volume.Source is null)));
        }

        // The runs report a failure of the server. A failure that may depend on the real machine must not be kept.
        void Fill(string empty, string key) => Run(
            RequestOf(job) with { FirstBootFolder = empty }, $"the first boot of '{job.Name}'",
            isAccepted: static found => found is { Class: not ViolationClass.Harness, Name: not UnfinishedRun.Stuck }, cancellation);
    }

    // The data is older than any run that starts on the default date.
    private static HostedRequest RequestOf(HostedService job)
    {
        var system = new HostedSystem([job], job.Name) { Start = World.Epoch - TimeSpan.FromDays(1), Duration = TimeSpan.FromHours(12) };
        return new HostedRequest(1, SystemPlan.Of(system, new HostedPlan()));
    }

    private string Ensure(string what, string service, Func<string> hashInputs, Action<string, string> fill, CancellationToken cancellation)
    {
        try
        {
            string key = hashInputs(), entry = Path.Join(cache, key);
            if (!CachedFolder.TryUse(entry))
            {
                Directory.CreateDirectory(cache);
                using FileStream exclusive = Lock(cancellation);
                CachedFolder.Ensure(entry, CacheLimits.DataFolders, empty =>
                {
                    progress(Path.Exists(entry) ? $"Running {what} of {service} again, because {entry} is damaged."
                        : $"Running {what} of {service}; this happens once, and the result is kept in {cache}.");
                    fill(empty, key);
                });
            }

            _used.Add(entry);
            return entry;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"the data folder of '{service}' cannot be created in {cache}: {e.Message}", e);
        }
    }

    private string KeyOf(InstalledServer server, HostedService job, ServiceVolume data)
    {
        using FileStream program = File.OpenRead(server.Path);
        return ContentCache.KeyOf(
            SHA256.HashData(program), Build,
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

    private void Run(HostedRequest request, string subject, Func<Violation, bool> isAccepted, CancellationToken cancellation)
    {
        List<string> printed = [];
        RunResult result = launcher.RunJob(request, Keep, cancellation);
        cancellation.ThrowIfCancellationRequested();
        if (result.Violation is { } violation && !isAccepted(violation))
        {
            string? reason = violation.Name == HostedChecks.ExitCode ? null : $" {violation.Message}";
            throw new UsageException(string.Join('\n', [$"{subject} failed:{reason}", .. printed]));
        }

        void Keep(string line)
        {
            printed.Add($"  {line}");
            printed.RemoveRange(0, Math.Max(0, printed.Count - PrintedMax));
        }
    }
}
