using System.Reflection;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Hosting.Contracts;
using SimGraph.Rules.Endpoints;
using SimGraph.TestRunner.Web;

namespace SimGraph.WebRunner.Observation;

// Metadata cannot describe a custom binder, a converter, or a handler that reads the request itself. A request for such a handler may
// succeed with a count of 0, and hide every lost update. So the search observes two things that do not depend on the kind of binding:
// the arguments with which the handler is called, and the keys that the application looks up without finding them.
//
// Only the search is observed. The runs with trials execute the application without these hooks.
/// <summary>Adds an <see cref="InputReceipt"/> to each response. It expects one request at a time.</summary>
internal sealed class InputWatch(Assembly[] own, JsonSerializerOptions json)
{
    private InputReceipt? _latest;

    public RouteShape[] Shapes { get; set; } = [];

    public void Register(IServiceCollection services)
    {
        new MvcHooks(this).Register(services);
        new MinimalApiHooks(this).Register(services);
    }

    public async Task<ApplicationResponse> ObserveAsync(Func<Task<ApplicationResponse>> send)
    {
        _latest = null;
        ApplicationResponse response = await send();
        return _latest is null ? response
            : response with { Headers = [.. response.Headers, $"{InputReceipt.Header}:{JsonSerializer.Serialize(_latest, json)}"] };
    }

    /// <summary>Call it after the middleware, whose lookups concern all routes. An error page does not replace the first handler.</summary>
    public void BeforeBinding(HttpContext context)
    {
        if (_latest is null)
        {
            _latest = new InputReceipt();
            new RequestLookups(_latest, own).Attach(context);
        }
    }

    /// <param name="context">The request.</param>
    /// <param name="argumentOf">Returns the value of a parameter or a bound property.</param>
    /// <param name="handle">Calls the handler.</param>
    public async Task<T> HandleAsync<T>(HttpContext context, Func<string, object?> argumentOf, Func<Task<T>> handle)
    {
        if (context.Features.Get<RequestLookups>() is not { IsInHandler: false } lookups)
        {
            return await handle();
        }

        WebRoute route = RouteNames.Of(context);
        if (Array.Find(Shapes, one => one.Method == route.Method && one.Pattern == route.Pattern) is { } shape)
        {
            ArgumentValues.AddTo(lookups.Receipt, shape, argumentOf);
        }

        lookups.IsInHandler = true;
        try
        {
            return await handle();
        }
        finally
        {
            lookups.HasEnded = true;
        }
    }
}
