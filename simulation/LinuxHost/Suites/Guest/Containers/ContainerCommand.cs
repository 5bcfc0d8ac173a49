using System.Net;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Native;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>A further process in a running container, as of <c>docker exec</c>.</summary>
/// <param name="container">The container.</param>
/// <param name="config">The body of the request that has created it.</param>
/// <param name="host">The machine of the tests.</param>
internal sealed class ContainerCommand(Container container, JsonObject config, Machine host)
{
    private readonly string[] _words =
        config["Cmd"].Texts() is [_, ..] words ? words : throw EngineException.BadRequest("no command is given");
    private bool _hasStarted;
    private int? _exitCode;

    public JsonObject Inspect(string id) => new()
    {
        ["ID"] = id,
        ["ContainerID"] = container.Id,
        ["Running"] = _hasStarted && _exitCode is null,
        ["ExitCode"] = _exitCode ?? 0,
    };

    public Task StartAsync(EngineCall call, TaskScope tasks)
    {
        if (config["AttachStdin"].IsTrue())
        {
            throw EngineException.NotSimulated("it attaches to the input of a command in a container. Copy a file there instead");
        }

        var output = new ContainerOutput(host, config["Tty"].IsTrue());
        container.RequireProgram();
        _hasStarted = _hasStarted ? throw EngineException.Conflict("the command has already run") : true;
        tasks.Run("exec", async token =>
        {
            _exitCode = await RunAsync(output, token);
            output.End();
        });
        return call.Json["Detach"].IsTrue() ? call.AnswerAsync(HttpStatusCode.OK)
            : output.SendAsync(call, part => config[part.IsError ? "AttachStderr" : "AttachStdout"].IsTrue(), follows: true);
    }

    /// <summary>Returns the exit code. Cancellation kills the process.</summary>
    public Task<int> RunAsync(ContainerOutput output, CancellationToken cancellationToken)
    {
        if (container.Program is not { } program)
        {
            return Task.FromResult(ContainerMachines.KilledCode);
        }

        IEnumerable<string> variables =
        [
            .. program.Command.Variables,
            .. Preset.OfServer(container.Replica!.Service)?.ClientVariables ?? [],
            .. config["Env"].Texts().Where(static one => one.Contains('=')),
        ];

        // The machine of an image searches PATH itself, because the image may lack env.
        string[] command = container.Replica.Service.Program.Root is null ? ["/usr/bin/env", "--", .. _words] : _words;
        NativeCommand native = program.Command with
        {
            Program = command[0],
            Arguments = command[1..],
            Variables = [.. variables.GroupBy(static variable => variable.Split('=')[0]).Select(static values => values.Last())],
            WorkingFolder = Path.GetFullPath(config["WorkingDir"].Text() ?? ".", program.Command.WorkingFolder),
            User = config["User"].Text() ?? program.Command.User,
        };
        return program.RunAsync(native, output, cancellationToken);
    }
}
