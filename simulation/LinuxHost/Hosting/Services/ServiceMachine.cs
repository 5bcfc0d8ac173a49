using System.Text;
using SimGraph.Hosting.Guest.Systems;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Native;
using SimGraph.Posix;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Hosting;

/// <summary>A server or another service in a scenario. It converts to its <see cref="Machine"/>, so it can be passed to faults.</summary>
public sealed class ServiceMachine
{
    private readonly SystemMachines _machines;
    private readonly Replica _replica;
    private ServerAccess _access;

    internal ServiceMachine(SystemMachines machines, Replica replica) =>
        (_machines, _replica, _access) = (machines, replica, AccessOf(replica));

    /// <summary>The machine that runs it.</summary>
    public Machine Machine => _replica.Machine;

    /// <summary>
    /// For the usual .NET client of PostgreSQL, MySQL, MariaDB, Redis, Valkey, MongoDB, RabbitMQ or NATS, with the login that the
    /// variables of the server define. For any other service it is <c>HOST:PORT</c>.
    /// </summary>
    public string ConnectionString => _access.ConnectionString;

    /// <summary>Returns the <see cref="Machine"/>.</summary>
    public static implicit operator Machine(ServiceMachine service) =>
        (service ?? throw new ArgumentNullException(nameof(service))).Machine;

    /// <summary>Waits until it accepts clients again, for example after a restart. The run fails if that takes too long.</summary>
    public Task WaitUntilHealthyAsync() => _machines.WaitUntilHealthyAsync(Machine, timeout: null, CancellationToken.None);

    /// <summary>Starts it, unless it runs, and waits until it is healthy.</summary>
    public async Task StartAsync()
    {
        StartIfOff();
        await WaitUntilHealthyAsync();
        _access = AccessOf(_replica);
    }

    /// <summary>Starts it, unless it runs, and waits for its end. That suits the workload and the check of a Compose file.</summary>
    public Task RunAsync()
    {
        StartIfOff();
        return _machines.WaitUntilAsync(() => _replica is { ShouldRun: false, Exit: not null });
    }

    /// <summary>
    /// Waits until the server is healthy, and asks it with its own client: <c>psql</c>, <c>mariadb</c>, <c>mysql</c> or <c>redis-cli</c>.
    /// </summary>
    /// <param name="query">SQL, or a command of Redis.</param>
    /// <param name="database">Null for that of the <see cref="ConnectionString"/>.</param>
    /// <returns>A line for each row, without the last line break. <c>psql</c> separates columns with <c>|</c>.</returns>
    /// <exception cref="IOException">The query has failed, or a fault has ended the server.</exception>
    /// <exception cref="NotSupportedException">It is another kind of server.</exception>
    public Task<string> QueryAsync(string query, string? database = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(query);
        return ExecuteAsync(_access.CommandOf(query, database));
    }

    /// <summary>Waits until the server is healthy, and runs a command beside it, as <c>docker exec</c> does.</summary>
    /// <param name="command">A program and its arguments, such as <c>["pg_ctl", "promote"]</c>.</param>
    /// <returns>Its standard output, without the last line break.</returns>
    /// <exception cref="IOException">Its exit code is not 0, or a fault has ended the server.</exception>
    /// <exception cref="InvalidOperationException">The machine does not run a native program.</exception>
    public async Task<string> ExecuteAsync(params IReadOnlyList<string> command)
    {
        ArgumentNullException.ThrowIfNull(command);
        ArgumentOutOfRangeException.ThrowIfZero(command.Count, nameof(command));
        await WaitUntilHealthyAsync();
        NativeProgram server = _replica.Process is NativeProgram { IsAlive: true } running ? running
            : throw new InvalidOperationException($"{Machine.Name} does not run a server or another native program");
        NativeCommand further = server.Command with { Program = command[0], Arguments = [.. command.Skip(1)] };
        (var printed, var ended) = (new Printed(), new TaskCompletionSource<int>());
        server.Kernel.Run("exec", async token =>
        {
            // The steps of the server are not intercepted, so the scenario must not continue in one of them.
            int code = await server.RunAsync(further, printed, token);
            _ = new Alarm(Machine.World, TimeSpan.Zero, () => ended.SetResult(code));
        });
        await Task.WhenAny(ended.Task, server.Incarnation.Exited);
        int exit = ended.Task.IsCompleted ? await ended.Task : throw new IOException($"{Machine.Name} has ended during a command");
        return exit == 0 ? printed.Output
            : throw new IOException($"a command on {Machine.Name} has ended with exit code {exit}: {printed.Errors}");
    }

    private static ServerAccess AccessOf(Replica replica)
    {
        using var real = new RealScope();
        int[] ports = replica.Process is { } process ? ImagePorts.Of(process) : [];
        return new(replica.Service, replica.Machine.Name, ServerVariables.Of(replica), ports);
    }

    private void StartIfOff()
    {
        if (!Machine.IsOn)
        {
            _replica.Exit = null;
            _machines.Start(Machine);
        }
    }

    private sealed class Printed : IProgramOutput
    {
        private readonly List<byte> _output = [];
        private readonly StringBuilder _errors = new();

        public string Output => Encoding.UTF8.GetString([.. _output]) is var text && text.EndsWith('\n') ? text[..^1] : text;

        // redis-cli prints its errors as output.
        public string Errors => $"{_errors}{Output}".Trim();

        public void Write(TimeSpan time, string machine, bool isError, string text) => _errors.Append(isError ? $"{text}\n" : null);

        public void OnBytes(bool isError, ReadOnlySpan<byte> bytes) => _output.AddRange(isError ? [] : bytes);
    }
}
