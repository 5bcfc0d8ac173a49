using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Guest.Systems;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Native;
using SimGraph.Hosting.Suites.Guest.Session.Observations;
using SimGraph.Posix;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>Starts and stops containers, each as a service with a machine of its own.</summary>
/// <param name="objects">The containers.</param>
/// <param name="machines">Receives their services.</param>
/// <param name="prepare">Asks the driver for a service.</param>
/// <param name="tasks">Owns the tasks that watch the containers.</param>
/// <param name="clock">The clock of the engine.</param>
internal sealed class ContainerMachines(
    EngineObjects objects, SystemMachines machines, Func<ContainerRequest, PreparedContainer> prepare, TaskScope tasks, TimeProvider clock)
{
    public const int KilledCode = 128 + Signals.Kill;

    private const int StopSeconds = 10;
    private const int ReadableNameMax = 24;

    private readonly HashSet<string> _usedVolumes = new(StringComparer.Ordinal);

    // Below the ports that the kernel assigns to the tests' own sockets.
    private int _lastPort = 29_000;

    private MachineProgram Tests => machines.ReplicaOf(objects.Host).Process!;

    /// <summary>Returns a name that no machine has.</summary>
    public static string FreeName(SystemMachines machines, string name) =>
        Enumerable.Range(1, byte.MaxValue).Select(number => number == 1 ? name : $"{name}-{number}").First(free =>
            !machines.All[0].World.Machines.Select(static one => one.Name).Concat(machines.System.Services.Select(static one => one.Name))
                .Contains(free, StringComparer.OrdinalIgnoreCase));

    public async Task StartAsync(Container container)
    {
        Publish(container);
        if (container.IsReaper)
        {
            container.OnStart();
            container.Output.OnBytes(isError: false, "Started\n"u8);
            return;
        }

        Replica replica = container.Replica ??= AddService(container);
        container.OnStart();
        tasks.Run("container", async token => OnExit(container, await machines.RunAsync(replica.Machine, null, token) ?? KilledCode));

        // Each attempt of a wait strategy starts processes, and is followed by a second in which idle servers cost time.
        await ServerReadiness.WaitAsync(replica, () => container.IsRunning, clock, tasks.Stopping);
        if (container is { Program: not null, Check: { } check })
        {
            tasks.Run("health", new ContainerHealth(container, check, objects.Host, clock).RunAsync);
        }
    }

    /// <param name="container">A running container.</param>
    /// <param name="signal">Null for its own stop signal.</param>
    /// <param name="seconds">The time after which it is killed; negative for none, and null for its own.</param>
    public async Task StopAsync(Container container, string? signal, double? seconds)
    {
        seconds ??= (double?)container.Config["StopTimeout"] ?? StopSeconds;
        TimeSpan limit = seconds < 0 ? Timeout.InfiniteTimeSpan : TimeSpan.FromSeconds(seconds.Value);
        Task exit = container.NextExit;
        await using ITimer timer =
            clock.CreateTimer(_ => container.Replica?.Machine.ExitHosted(null), null, limit, Timeout.InfiniteTimeSpan);
        await SignalAsync(
            container, signal ?? container.Config["StopSignal"].Text() ?? $"{container.Replica?.Service.StopSignal ?? Signals.Kill}");
        await exit;
    }

    /// <summary>After SIGKILL, it waits for the exit. That is no crash of the machine, because reports would show one as a fault.</summary>
    public Task SignalAsync(Container container, string signal)
    {
        int number = SignalNames.NumberOf(signal) ?? throw EngineException.BadRequest($"invalid signal: {signal}");
        Task exit = container.IsRunning ? container.NextExit : throw EngineException.Conflict($"container {container.Id} is not running");
        if (container.Replica is not { Machine: var machine })
        {
            OnExit(container, code: 0);
        }
        else if (number != Signals.Kill && container.Program is { Processes: [var first, ..] })
        {
            machine.Resume();
            first.Signals.Send(new SignalInfo(number));
            return Task.CompletedTask;
        }
        else
        {
            machine.ExitHosted(failure: null);
        }

        return exit;
    }

    private static bool IsReadable(string alias) =>
        alias is { Length: > 0 and <= ReadableNameMax } and not "localhost"
            && alias.All(static c => char.IsAsciiLetterOrDigit(c) || c == '-');

    private void OnExit(Container container, int code)
    {
        if (container.HostConfig["AutoRemove"].IsTrue())
        {
            objects.Containers.Remove(container);
        }

        container.OnExit(code);
    }

    private void Publish(Container container)
    {
        if (container.Ports is [])
        {
            foreach ((string target, JsonNode? bindings) in container.HostConfig["PortBindings"].Members())
            {
                foreach (int port in bindings.Items().Select(static one => Container.NumberOf(one["HostPort"].Text() ?? "0")).Distinct())
                {
                    container.Ports.Add((port == 0 ? ++_lastPort : port, target.Contains('/') ? target : $"{target}/tcp"));
                }
            }
        }

        foreach ((int port, _) in container.Ports)
        {
            if (Tests.Shared.PublishedPorts(objects.Host, port) is { Server.IsOn: true } || Tests.Ports.Numbers.Contains(port))
            {
                throw new EngineException(HttpStatusCode.InternalServerError, $"Bind for 0.0.0.0:{port} failed: port is already allocated");
            }
        }
    }

    private Replica AddService(Container container)
    {
        Mount(container);
        EngineException Refuse(string? problem) => EngineException.NotSimulated(
            SqlServerUse.IsImage(container.Image) ? SqlServerUse.Reason : $"its container {container.Image} cannot start: {problem}");
        PreparedContainer prepared = prepare(container.ToRequest());
        HostedService service = prepared.Service ?? throw Refuse(prepared.Problem);
        container.Check = CommandChecks.Read(container.Config["Healthcheck"], service.Health);
        service = service with
        {
            Health = null,
            Name = FreeName(
                machines, container.Networks.Values.SelectMany(static aliases => aliases).FirstOrDefault(IsReadable) ?? service.Name),
            Ports =
            [
                .. container.Ports.Where(static one => one.Target.EndsWith("/tcp", StringComparison.Ordinal))
                    .Select(static one => new PublishedPort(one.Port, Container.NumberOf(one.Target))),
            ],
        };
        string log = service.FirstBoot?.Log ?? Preset.OfServer(service)?.InitializationLog ?? string.Empty;
        container.Output.OnBytes(isError: false, Encoding.UTF8.GetBytes(log));
        try
        {
            return machines.ReplicaOf(machines.Add(service)[0]);
        }
        catch (InvalidSystemException failure)
        {
            throw Refuse(failure.Message);
        }
    }

    private void Mount(Container container)
    {
        IEnumerable<(string? Source, string? Target)> mounts =
        [
            .. container.HostConfig["Mounts"].Items().Select(static mount => (mount["Source"].Text(), mount["Target"].Text())),
            .. container.HostConfig["Binds"].Texts().Select(static bind => bind.Split(':'))
                .Select(static bind => (bind[0], bind.ElementAtOrDefault(1))),
        ];
        foreach ((string? source, string? target) in mounts)
        {
            string path = target ?? throw EngineException.BadRequest("a mount has no target");
            if (source is not ['/', ..])
            {
                container.Files.AddFolder(source is null || _usedVolumes.Add(source) ? path : throw EngineException.NotSimulated(
                    $"it mounts the volume {source} in a second container. Stop and start one container instead"));
            }
            else if (!container.Files.Mount(Tests, source, path))
            {
                throw EngineException.BadRequest($"bind source path does not exist: {source}");
            }
        }
    }
}
