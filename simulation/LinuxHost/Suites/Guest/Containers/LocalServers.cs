// The client's thread waits inside its system call while a server starts or gets a user. So the client talks to the server itself, and
// its connection has the same calls, faults and rows as one to a container.
// A server starts inside the client's connect, because a listener that waited for the first bytes would accept connections that must be
// refused. Users and databases are created inside the client's send, so one cached data folder serves all names, and no proxy is needed.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Suites.Guest.Rows;
using SimGraph.Hosting.Suites.Guest.Session;
using SimGraph.Hosting.Suites.Guest.Session.Observations;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Posix.Sockets;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>Starts the servers that tests expect on <c>localhost</c>, at their first connection.</summary>
internal sealed class LocalServers(HostedProcess tests, PublishedServers servers, OutsideCalls outside)
{
    // Tests use ports such as 1 for a server that is down.
    private const int FirstUnprivilegedPort = 1024;
    private const int LoginBytesMax = 2048;

    private readonly List<LocalPort> _ports = [];

    public void Attach()
    {
        outside.ConnectingLocally += OnConnecting;
        outside.SendingLocally += OnSending;
        TestSession.Of(tests).Contribute(result => result with
        {
            Databases = _ports.SelectMany(static port => port.Databases.Values).DefaultIfEmpty().Max(),
        });
    }

    private static KnownServer? ServerFor(Type? opener, int port)
    {
        string? library = opener?.Assembly.GetName().Name;
        return KnownServer.All.FirstOrDefault(server => server.Local?.Libraries.Contains(library) == true)
            ?? KnownServer.All.FirstOrDefault(server => server.Local?.Port == port);
    }

    private void OnConnecting(TcpSocket socket, int port)
    {
        if (_ports.Find(one => one.Number == port) is { } known)
        {
            WaitUntilIdle(known);
        }
        else if (port >= FirstUnprivilegedPort && outside.IsUnserved(port)
            && Caller.Unsimulated(() => ServerFor(socket.Opener, port)) is { Preset: { } preset, Local: { } kind })
        {
            var added = new LocalPort(port, kind) { IsBusy = true };
            _ports.Add(added);
            Start(added, preset);
            Release(added);
        }
    }

    private void Start(LocalPort port, Preset preset)
    {
        ILocalServer kind = port.Kind;
        PreparedContainer prepared = servers.Prepare(
            new ContainerRequest(preset.Images.First(), kind.Command, kind.Variables, WorkingFolder: null, []) { LocalPort = port.Number });
        string? problem = prepared.Service is { } service ? servers.Start(service, new PublishedPort(port.Number, kind.Port))
            : prepared.Problem;
        if (problem is not null)
        {
            outside.OnRefused($"it expects {preset.Title} on localhost:{port.Number}, which cannot start: {problem}");
        }
        else if (prepared.Service is not null)
        {
            Machine machine = tests.Shared.PublishedPorts(tests.Machine, port.Number)!.Value.Server;
            port.Server = new LoopbackServer(tests, machine, kind.Port, kind.Variables);
            port.CreatesDatabases = prepared.CreatesDatabases;
        }
    }

    private void OnSending(TcpSocket socket, ReadOnlySpan<byte> bytes)
    {
        if (_ports.Find(one => one.Number == socket.RemotePort) is not { Server: { } server } port)
        {
            return;
        }

        byte[] start = [.. bytes[..Math.Min(bytes.Length, LoginBytesMax)]];
        string[] needs = Caller.Unsimulated(() => port.NeedsOf(start));
        if (needs is [])
        {
            return;
        }

        WaitUntilIdle(port);
        needs = Array.FindAll(needs, need => !port.Created.Contains(need));
        if (needs is not [])
        {
            port.IsBusy = true;
            port.Created.AddRange(needs);
            Create(port, server, needs);
            Release(port);
        }
    }

    private void Create(LocalPort port, IDatabaseServer server, string[] needs)
    {
        try
        {
            port.Kind.Create(server, needs);
        }
        catch (DatabaseException failure)
        {
            outside.OnRefused($"its login on localhost:{port.Number} cannot be created: {failure.Message}. {OutsideCalls.UseCompose}");
        }
    }

    private void WaitUntilIdle(LocalPort port)
    {
        while (port.IsBusy)
        {
            port.HasWaiters = true;
            tests.WaitUntil(() => !port.IsBusy, "a server to start");
        }
    }

    private void Release(LocalPort port)
    {
        port.IsBusy = false;
        if (port.HasWaiters)
        {
            tests.StartTimer(TimeSpan.Zero, tests.CheckWaits);
        }
    }

    private sealed record LocalPort(int Number, ILocalServer Kind)
    {
        /// <summary>Null if connections are refused.</summary>
        public IDatabaseServer? Server { get; set; }

        /// <summary>Each need is met once, so that a database that a test drops stays missing.</summary>
        public List<string> Created { get; } = [];

        /// <summary>Whether a thread is starting the server, or is creating a login.</summary>
        public bool IsBusy { get; set; }

        public bool HasWaiters { get; set; }

        public bool CreatesDatabases { get; set; }

        /// <summary>The databases that clients have named.</summary>
        public Dictionary<string, DatabaseOrigin> Databases { get; } = [];

        public string[] NeedsOf(byte[] sent)
        {
            // A database that the tests create or drop before its first login is left to them.
            foreach ((string name, bool isCreated) in Kind.DatabaseChangesIn(sent))
            {
                Databases.TryAdd(name, DatabaseOrigin.None);
                if (isCreated && Databases[name] == DatabaseOrigin.Missing)
                {
                    Databases[name] = DatabaseOrigin.Tests;
                }
            }

            string[] needs = Kind.NeedsOf(sent);
            if (Kind.DatabaseOf(sent) is not var (database, need))
            {
                return needs;
            }

            Databases.TryAdd(database, CreatesDatabases ? DatabaseOrigin.Simulator : DatabaseOrigin.Missing);
            return Databases[database] == DatabaseOrigin.Simulator ? [.. needs, need] : needs;
        }
    }
}
