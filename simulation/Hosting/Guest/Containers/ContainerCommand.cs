using System.Net;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Native;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Containers;

/// <summary>A further process in a running container, as of <c>docker exec</c>.</summary>
/// <param name="container">The container.</param>
/// <param name="config">The body of the request that has created it.</param>
/// <param name="host">The machine of the tests.</param>
internal sealed class ContainerCommand(Container container, JsonObject config, Machine host)
{
    private readonly string[] _words =
        config["Cmd"].Texts() is [_, ..] words ? words : throw EngineException.BadRequest("no command is given");
    private Task<int>? _process;
    private int _exitCode;

    public JsonObject Inspect(string id) => new()
    {
        ["ID"] = id,
        ["ContainerID"] = container.Id,
        ["Running"] = _process is { IsCompleted: false },
        ["ExitCode"] = _exitCode,
    };

    public Task StartAsync(EngineCall call, TaskScope tasks)
    {
        if (config["AttachStdin"].IsTrue())
        {
            throw EngineException.NotSimulated("it attaches to the input of a command in a container. Copy a file there instead");
        }

        var output = new ContainerOutput(host, config["Tty"].IsTrue());
        _process = _process is null ? RunAsync(output, tasks.Stopping) : throw EngineException.Conflict("the command has already run");
        tasks.Run("exec", async _ =>
        {
            _exitCode = await _process;
            output.End();
        });
        return call.Json["Detach"].IsTrue() ? call.AnswerAsync(HttpStatusCode.OK)
            : output.SendAsync(call, part => config[part.IsError ? "AttachStderr" : "AttachStdout"].IsTrue(), follows: true);
    }

    /// <summary>Returns the exit code. Cancellation kills the process.</summary>
    public Task<int> RunAsync(ContainerOutput output, CancellationToken cancellationToken)
    {
        NativeProgram program = container.RequireProgram();
        IEnumerable<string> variables = Preset.OfServer(container.Replica!.Service)?.ClientVariables ?? [];
        NativeCommand command = program.Command with
        {
            Program = "/usr/bin/env",
            Arguments = ["--", .. variables, .. config["Env"].Texts().Where(static one => one.Contains('=')), .. _words],
            WorkingFolder = Path.GetFullPath(config["WorkingDir"].Text() ?? ".", program.Command.WorkingFolder),
        };
        return program.RunAsync(command, output, cancellationToken);
    }
}
