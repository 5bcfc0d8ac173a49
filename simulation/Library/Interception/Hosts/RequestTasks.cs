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
        context.Response.OnStarting(() => NoteStatusAsync(context));
        using SimulatedTask.Interruption asRequest = task.Enter();
        return serve(context);
    }

    private Task NoteStatusAsync(HttpContext context)
    {
        string route = $"{context.Request.Method} {(context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText ?? "*"}";
        LastingErrors errors = InterceptedRun.Current.Part<LastingErrors>();
        if (context.Response.StatusCode < StatusCodes.Status500InternalServerError)
        {
            errors.NoteSuccess(process, route);
        }
        else
        {
            errors.Note(process, route, exception: null, isOfFault: false);
        }

        return Task.CompletedTask;
    }
}
