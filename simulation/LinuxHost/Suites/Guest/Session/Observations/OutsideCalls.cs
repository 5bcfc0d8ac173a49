// The simulated network has only the machines of the run, so all these attempts fail inside the simulator. They are recorded because a
// test that fails after one needs a service that the run does not have.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Stops;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Suites.Guest.Session.Observations;

/// <summary>Explains the failure of a test by what it has tried to reach outside the run.</summary>
/// <param name="isPublished">Whether a port of <c>localhost</c> leads to a service.</param>
/// <param name="stops">Also receives the use of sockets, if the run checks stops.</param>
internal sealed class OutsideCalls(Func<int, bool> isPublished, StopWatcher? stops = null) : INetworkObserver
{
    public const string UseCompose = "Describe that server in a Compose file, and pass it with --compose";

    private const string UseStub = $"{UseCompose}, or replace its client with a stub";
    private const string UseSimulatedEngine = "The simulated engine starts only if the tests refer to Docker.DotNet or Testcontainers, "
        + "so add one of these packages to their project";

    private const int PortsMax = 1000;

    // The default ports of the OpenTelemetry protocol. An exporter drops its data if nothing listens, so that explains no failure.
    private static readonly int[] TelemetryPorts = [4317, 4318];

    private readonly List<int> _connected = [];
    private readonly HashSet<int> _bound = [];
    private (string Kind, string Reason)? _first;
    private bool _missesSqlServer;
    private string? _redirected;

    /// <summary>Raised before a socket connects to a port of <c>localhost</c>. A handler may block.</summary>
    public event Action<TcpSocket, int>? ConnectingLocally;

    /// <summary>Raised before such a socket sends. A handler may block.</summary>
    public event Action<TcpSocket, ReadOnlySpan<byte>>? SendingLocally;

    /// <summary>Explains a connection to SQL Server.</summary>
    public string SqlServerReason { get; set; } = SqlServerUse.Reason;

    public MissingResources Resources { get; } = new();

    /// <summary>The port of <c>localhost</c> that leads to the simulated container engine; null if the run has none.</summary>
    public int? EnginePort { get; set; }

    /// <summary>Returns the port of <c>localhost</c> that stands in for a Unix socket which the tests have not created, or null.</summary>
    public int? PortFor(string path) => IsOfEngine(path) ? EnginePort : null;

    /// <summary>Whether a port of <c>localhost</c> belongs neither to a service nor to the tests.</summary>
    public bool IsUnserved(int port) => !isPublished(port) && !_bound.Contains(port);

    public int[] BoundPorts() => [.. _bound];

    /// <summary>Called for each exception, because a test often sees only the server error that it causes.</summary>
    public void OnThrown(Exception thrown) => _missesSqlServer |= SqlServerUse.IsShownBy(thrown);

    /// <summary>
    /// Whether every unknown name stands for <c>localhost</c>, where servers start on demand. So a connection string of any environment
    /// leads to a simulated server.
    /// </summary>
    public bool RedirectsNames { get; set; }

    public bool TryRedirect(string name)
    {
        _redirected = RedirectsNames ? name : null;
        return RedirectsNames;
    }

    /// <summary>Returns what has been missed since the last call, as a phrase without its remedy; null if nothing has.</summary>
    public string? TakeLack(string failure)
    {
        string? reason = Find(new TestRunResult { Message = failure })?.Reason.Split(". ")[0];
        (_first, _missesSqlServer) = (null, false);
        _connected.Clear();
        return reason;
    }

    public void OnUnknownName(string name) => _first ??= ("host", $"it looks up the host {name}. {UseStub}");

    public void OnMissingSocket(string path)
    {
        string remedy = IsOfEngine(path) ? UseSimulatedEngine : "Let it connect to a port of localhost instead";
        _first ??= ("socket", $"it connects to the Unix socket {path}. {remedy}");
    }

    /// <summary>Called when a server cannot start, or the container engine cannot do what a real one would.</summary>
    public void OnRefused(string reason) => _first = _first is ("container", _) ? _first : ("container", reason);

    /// <summary>A port that the test binds at any time is its own: connecting too early or too late is a race.</summary>
    public void OnBound(int port) => _bound.Add(port);

    public void OnListen() => stops?.OnListen();

    public void OnMessage() => stops?.OnMessage();

    public void OnReceiving(StreamSocket socket) => stops?.OnSocket(socket);

    public bool OnConnecting(TcpSocket socket, ReadOnlySpan<byte> address)
    {
        if (stops?.OnConnecting(socket) == false)
        {
            return false;
        }

        (uint Address, int Port) target = SocketAddress.ReadTarget(address);
        if (MachineAddresses.IsLoopback(target.Address))
        {
            _missesSqlServer |= IsUnserved(target.Port) && Caller.Unsimulated(() => SqlServerUse.IsClient(socket.Opener));
            ConnectingLocally?.Invoke(socket, target.Port);
        }

        return true;
    }

    public void OnSending(StreamSocket socket, ReadOnlySpan<byte> bytes)
    {
        stops?.OnSocket(socket);
        if (socket is TcpSocket tcp && MachineAddresses.IsLoopback(tcp.RemoteAddress))
        {
            SendingLocally?.Invoke(tcp, bytes);
        }
    }

    public void OnConnect(ReadOnlySpan<byte> address, int error) => OnConnect(SocketAddress.ReadTarget(address), error);

    public void OnConnect((uint Address, int Port) target, int error)
    {
        (uint address, int port) = target;
        (string? name, _redirected) = (_redirected, null);
        if (name is not null && IsUnserved(port))
        {
            _first ??= ("host", $"it connects to {name}, port {port}. {UseStub}");
        }
        else if (error == ErrorNumber.HostUnreachable)
        {
            string host = address == MachineAddresses.UnknownV6 ? "an IPv6 address"
                : $"{address >> 24}.{(byte)(address >> 16)}.{(byte)(address >> 8)}.{(byte)address}";
            _first ??= ("host", $"it connects to {host}, port {port}. {UseStub}");
        }
        else if (MachineAddresses.IsLoopback(address) && IsUnserved(port) && _connected.Count < PortsMax && !_connected.Contains(port))
        {
            _connected.Add(port);
        }
    }

    public TestRunResult Judge(TestRunResult result) =>
        result.Verdict is TestVerdict.Failed or TestVerdict.Hung or TestVerdict.UnobservedException && Find(result) is var (kind, reason)
            ? result with
            {
                Verdict = TestVerdict.NotSimulated,
                Signature = $"outside {kind}",
                Message = $"The test needs something outside the simulation: {reason}.\n{result.Message}",
            }
            : result;

    private (string Kind, string Reason)? Find(TestRunResult result)
    {
        if (_missesSqlServer)
        {
            return ("SQL Server", SqlServerReason);
        }

        if (_first is not null)
        {
            return _first;
        }

        if (Resources.FindUsed(_connected) is { } missing)
        {
            return ("resource", missing);
        }

        if (_connected.FindIndex(port => !_bound.Contains(port) && !TelemetryPorts.Contains(port)) is >= 0 and var index)
        {
            return ("port", $"it connects to localhost:{_connected[index]}, on which it starts no server. {UseCompose}");
        }

        // The other attempts fail before they make a system call.
        if (Mentions(result, "An error occurred trying to start process"))
        {
            return ("process", $"it starts a child process. {ViolationText.AvoidChildProcess}");
        }

        return Mentions(result, "System.DllNotFoundException")
            ? ("library", "it loads a native library. Leave it out with --filter") : null;
    }

    // The folder differs for a rootless engine, and for Docker Desktop.
    private static bool IsOfEngine(string path) => Path.GetFileName(path) == "docker.sock";

    private static bool Mentions(TestRunResult result, string text) => result.Message.Contains(text, StringComparison.Ordinal);
}
