using System.Globalization;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Guest.Systems;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Native;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel;
using static SimGraph.Hosting.Model.Images.EngineJson;

namespace SimGraph.Hosting.Suites.Guest.Containers;

#pragma warning disable CA1507 // The API defines these names, whatever the properties are called.

/// <summary>The configuration and the state of a container, and their form in the API.</summary>
/// <param name="id">64 hexadecimal digits.</param>
/// <param name="name">The name, without the leading slash.</param>
/// <param name="config">The body of the request that has created it.</param>
/// <param name="host">The machine of the tests.</param>
internal sealed class Container(string id, string name, JsonObject config, Machine host)
{
    private readonly DateTimeOffset _createdAt = host.Clock.WallTime;
    private DateTimeOffset _startedAt;
    private DateTimeOffset _finishedAt;
    private TaskCompletionSource _exit = new();

    public string Id => id;

    public string Name => name;

    public JsonObject Config => config;

    public JsonObject HostConfig { get; } = config["HostConfig"].Members();

    public string Image { get; } = config["Image"].Text() ?? throw EngineException.BadRequest("no image is given");

    /// <summary>Ryuk removes the containers of a test process that has ended. The engine takes its place.</summary>
    public bool IsReaper => Image.Contains("testcontainers/ryuk", StringComparison.Ordinal);

    /// <summary>Its own health check, or that of its image. It is known from the first start.</summary>
    public HealthCheck? Check { get; set; }

    public ContainerOutput Output { get; } = new(host, config["Tty"].IsTrue());

    public ContainerFiles Files { get; } = new();

    /// <summary>Its aliases in each network.</summary>
    public SortedDictionary<string, string[]> Networks { get; } = new(StringComparer.Ordinal);

    /// <summary>The ports of the tests' <c>localhost</c>, with their targets such as <c>5432/tcp</c>.</summary>
    public List<(int Port, string Target)> Ports { get; } = [];

    /// <summary>Null until the first start, and for Ryuk.</summary>
    public Replica? Replica { get; set; }

    public NativeProgram? Program => Replica?.Process is NativeProgram { IsAlive: true } program ? program : null;

    public bool IsRunning { get; private set; }

    public bool IsOfTestcontainers { get; } = config["Labels"].Members().ContainsKey("org.testcontainers");

    public bool IsPaused => Replica is { Machine.IsPaused: true };

    public bool HasStarted => _startedAt != default;

    public int ExitCode { get; private set; }

    /// <summary>The result of its health check; null if it has none.</summary>
    public (string Status, int FailingStreak)? Health { get; set; }

    public Task NextExit => _exit.Task;

    private string[] Command => [.. config["Entrypoint"].Texts().Where(static word => word.Length > 0), .. config["Cmd"].Texts()];

    private string Status => (IsRunning, IsPaused) switch
    {
        (true, true) => "paused",
        (true, false) => "running",
        _ => HasStarted ? "exited" : "created",
    };

    public static int NumberOf(string port) => ushort.Parse(port.Split('/')[0], CultureInfo.InvariantCulture);

    public void OnStart() => (IsRunning, ExitCode, _startedAt) = (true, 0, host.Clock.WallTime);

    public void OnExit(int code)
    {
        (IsRunning, ExitCode, _finishedAt) = (false, code, host.Clock.WallTime);
        Output.End();
        (TaskCompletionSource exit, _exit) = (_exit, new TaskCompletionSource());
        exit.SetResult();
    }

    public NativeProgram RequireProgram() => Program ?? throw EngineException.Conflict($"container {id} is not running");

    public ContainerRequest ToRequest()
    {
        var variables = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (string[] pair in config["Env"].Texts().Select(static text => text.Split('=', 2)).Where(static pair => pair.Length == 2))
        {
            variables[pair[0]] = pair[1];
        }

        return new ContainerRequest(Image, config["Cmd"].Texts(), variables, config["WorkingDir"].Text(), Files.Early)
        {
            EntryPoint = config["Entrypoint"].Texts(),
            User = config["User"].Text(),
        };
    }

    public JsonObject Inspect() => new()
    {
        ["Id"] = id,
        ["Name"] = $"/{name}",
        ["Created"] = TimeOf(_createdAt),
        ["Image"] = Image,
        ["Platform"] = "linux",
        ["State"] = new JsonObject
        {
            ["Status"] = Status,
            ["Running"] = IsRunning,
            ["Paused"] = IsPaused,
            ["ExitCode"] = ExitCode,
            ["StartedAt"] = TimeOf(_startedAt),
            ["FinishedAt"] = TimeOf(_finishedAt),
            ["Health"] = Health is var (status, streak) ? new JsonObject { ["Status"] = status, ["FailingStreak"] = streak } : null,
        },
        ["Config"] = ObjectOf(
            config.Where(static one => one.Key is not ("HostConfig" or "NetworkingConfig" or "Name" or "Platform")),
            static one => one.Key, static one => one.Value?.DeepClone()),
        ["HostConfig"] = HostConfig.DeepClone(),
        ["NetworkSettings"] = new JsonObject
        {
            ["Networks"] = ObjectOf(Networks, static network => network.Key, network => EndpointOf(network.Value)),
            ["Ports"] = ObjectOf(
                Ports.Where(_ => IsRunning).GroupBy(static port => port.Target), static target => target.Key,
                static ports => new JsonArray([.. ports.Select(static one => BindingOf(one.Port))])),
        },
    };

    public JsonObject Summarize() => new()
    {
        ["Id"] = id,
        ["Names"] = ArrayOf($"/{name}"),
        ["Image"] = Image,
        ["Command"] = string.Join(' ', Command),
        ["Created"] = _createdAt.ToUnixTimeSeconds(),
        ["Labels"] = config["Labels"].Members().DeepClone(),
        ["State"] = Status,
        ["Ports"] = new JsonArray([.. Ports.Where(_ => IsRunning).Select(static one => new JsonObject
        {
            ["PrivatePort"] = NumberOf(one.Target),
            ["PublicPort"] = one.Port,
            ["Type"] = one.Target.Split('/')[1],
        })]),
    };

    private static JsonObject BindingOf(int port) =>
        new() { ["HostIp"] = "0.0.0.0", ["HostPort"] = port.ToString(CultureInfo.InvariantCulture) };

    private static string AddressOf(Machine machine) =>
        string.Join('.', BitConverter.GetBytes(MachineAddresses.Of(machine)).AsEnumerable().Reverse());

    private JsonObject EndpointOf(string[] aliases) => new()
    {
        ["Aliases"] = ArrayOf(aliases),
        ["Gateway"] = AddressOf(host),
        ["IPAddress"] = Program is { } program ? AddressOf(program.Machine) : string.Empty,
    };
}
