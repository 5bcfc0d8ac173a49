using System.Net;
using System.Text.Json.Nodes;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>Answers the calls below <c>/containers</c> and <c>/exec</c>.</summary>
internal sealed class ContainerRoutes(EngineObjects objects, ContainerMachines machines, TaskScope tasks)
{
    private const string Kill = "SIGKILL";

    private readonly Dictionary<string, ContainerCommand> _commands = new(StringComparer.Ordinal);

    public Task AnswerAsync(EngineCall call) => (call.Method, call.Path) switch
    {
        ("GET", ["containers", "json"]) => call.AnswerAsync(EngineFilters.Apply(
            call, objects.Containers.Where(one => one.IsRunning || call.Flag("all")).Reverse().Select(static one => one.Summarize()))),
        ("POST", ["containers", "create"]) => call.AnswerAsync(
            new JsonObject { ["Id"] = objects.AddContainer(call.Query("name"), call.Json).Id, ["Warnings"] = new JsonArray() },
            HttpStatusCode.Created),
        ("DELETE", ["containers", var id]) => RemoveAsync(call, objects.ContainerOf(id)),
        (_, ["containers", var id, var action]) => AnswerAsync(call, objects.ContainerOf(id), action),
        ("POST", ["exec", var id, "start"]) => CommandOf(id).StartAsync(call, tasks),
        ("GET", ["exec", var id, "json"]) => call.AnswerAsync(CommandOf(id).Inspect(id)),
        _ => throw call.Unknown(),
    };

    private static async Task ConfirmAsync(EngineCall call, Task change)
    {
        await change;
        await call.AnswerAsync(HttpStatusCode.NoContent);
    }

    private static Task PauseAsync(EngineCall call, Container container, bool pauses)
    {
        Machine machine = container.RequireProgram().Machine;
        if (machine.IsPaused == pauses)
        {
            throw EngineException.Conflict($"container {container.Id} is {(pauses ? "already" : "not")} paused");
        }

        Action change = pauses ? machine.Pause : machine.Resume;
        change();
        return call.AnswerAsync(HttpStatusCode.NoContent);
    }

    private static async Task WaitAsync(EngineCall call, Container container)
    {
        if (container.IsRunning || call.Query("condition") == "next-exit")
        {
            await container.NextExit;
        }

        await call.AnswerAsync(new JsonObject { ["StatusCode"] = container.ExitCode });
    }

    private static Task SendOutputAsync(EngineCall call, Container container, double? tail, bool follows)
    {
        double first = container.Output.Count - (tail >= 0 ? tail.Value : container.Output.Count);
        DateTimeOffset? TimeOf(string name) =>
            call.Number(name) is > 0 and double seconds ? DateTimeOffset.UnixEpoch.AddSeconds(seconds) : null;
        DateTimeOffset since = TimeOf("since") ?? DateTimeOffset.MinValue, until = TimeOf("until") ?? DateTimeOffset.MaxValue;
        return container.Output.SendAsync(
            call, part => call.Flag(part.IsError ? "stderr" : "stdout") && part.Number >= first && part.At >= since && part.At <= until,
            follows);
    }

    private Task AnswerAsync(EngineCall call, Container container, string action) => (call.Method, action) switch
    {
        ("GET", "json") => call.AnswerAsync(container.Inspect()),
        ("POST", "start") when container.IsRunning => call.AnswerAsync(HttpStatusCode.NotModified),
        ("POST", "stop") when !container.IsRunning => call.AnswerAsync(HttpStatusCode.NotModified),
        ("POST", "start" or "restart") => ConfirmAsync(call, RestartAsync(call, container)),
        ("POST", "stop") => ConfirmAsync(call, machines.StopAsync(container, call.Query("signal"), call.Number("t"))),
        ("POST", "kill") => ConfirmAsync(call, machines.SignalAsync(container, call.Query("signal") ?? Kill)),
        ("POST", "pause" or "unpause") => PauseAsync(call, container, pauses: action == "pause"),
        ("POST", "wait") => WaitAsync(call, container),
        ("POST", "exec") => CreateCommandAsync(call, container),
        ("POST", "attach") => SendOutputAsync(call, container, call.Flag("logs") ? null : 0, call.Flag("stream")),
        ("GET", "logs") => SendOutputAsync(
            call, container, call.Query("tail") == "all" ? null : call.Number("tail"), call.Flag("follow") && container.IsRunning),
        ("PUT", "archive") => container.Files.ExtractAsync(call),
        ("GET" or "HEAD", "archive") => container.Files.ArchiveAsync(call),
        _ => throw call.Unknown(),
    };

    private ContainerCommand CommandOf(string id) => _commands.GetValueOrDefault(id) ?? throw EngineException.NoSuch("exec instance", id);

    private Task CreateCommandAsync(EngineCall call, Container container)
    {
        if (container.RequireProgram().Machine.IsPaused)
        {
            throw EngineException.Conflict($"container {container.Id} is paused");
        }

        string id = objects.NextId();
        _commands[id] = new ContainerCommand(container, call.Json, objects.Host);
        return call.AnswerAsync(new JsonObject { ["Id"] = id }, HttpStatusCode.Created);
    }

    private async Task RestartAsync(EngineCall call, Container container)
    {
        while (container.IsRunning)
        {
            await machines.StopAsync(container, call.Query("signal"), call.Number("t"));
        }

        // A restart does not remove a container that has AutoRemove.
        if (!objects.Containers.Contains(container))
        {
            objects.Containers.Add(container);
        }

        await machines.StartAsync(container);
    }

    private async Task RemoveAsync(EngineCall call, Container container)
    {
        if (container.IsRunning)
        {
            await (call.Flag("force") ? machines.SignalAsync(container, Kill)
                : throw EngineException.Conflict($"container {container.Id} is running: stop it, or force its removal"));
        }

        objects.Containers.Remove(container);
        await call.AnswerAsync(HttpStatusCode.NoContent);
    }
}
