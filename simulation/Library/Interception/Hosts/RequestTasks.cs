using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Hosts;

/// <summary>Gives each request a simulated task of its own, so that a report names the request that has started a forgotten task.</summary>
internal sealed class RequestTasks(Incarnation process) : IStartupFilter
{
    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => application => next(application.Use(ServeAsync));

    private Task ServeAsync(HttpContext context, RequestDelegate serve)
    {
        // The name only appears in reports. It may differ between runs of a seed, so the schedule must not depend on it.
        SimulatedTask task = process.CreateTask("request", CancellationToken.None);
        task.Path = $"{context.Request.Method} {context.Request.Path}";
        task.IsRequest = true;
        WatchOutcome(context);
        using SimulatedTask.Interruption asRequest = task.Enter();
        return serve(context);
    }

    // The server starts no response after an exception, and a handler that hangs completes none.
    private void WatchOutcome(HttpContext context)
    {
        (InterceptedRun run, bool isKnown) = (InterceptedRun.Current, false);
        Task NoteAsync()
        {
            if (!isKnown)
            {
                isKnown = true;
                string route = $"{context.Request.Method} {(context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText ?? "*"}";
                int? status = context.RequestAborted.IsCancellationRequested ? null : context.Response.StatusCode;
                run.Part<LastingErrors>().NoteRequest(process, route, status);
            }

            return Task.CompletedTask;
        }

        context.Response.OnStarting(NoteAsync);
        context.Response.OnCompleted(NoteAsync);
        if (run.Causes.HasFaults)
        {
            context.RequestAborted.UnsafeRegister(unused => _ = NoteAsync(), state: null);
        }
    }
}
