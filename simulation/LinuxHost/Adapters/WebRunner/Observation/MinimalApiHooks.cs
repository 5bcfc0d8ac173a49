using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc.Abstractions;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Primitives;

namespace SimGraph.WebRunner.Observation;

// Minimal APIs have no global filters. So all endpoints are built as members of one group, as if the application had called MapGroup("").
/// <summary>Shows the requests of minimal APIs to the <see cref="InputWatch"/>.</summary>
internal sealed class MinimalApiHooks(InputWatch watch) : IStartupFilter
{
    public void Register(IServiceCollection services) => services.AddSingleton<IStartupFilter>(this);

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
    {
        next(app);
        var group = new RouteGroupContext
        {
            Prefix = RoutePatternFactory.Parse(string.Empty),
            Conventions = [AddFilter],
            FinallyConventions = [WrapDelegate],
            ApplicationServices = app.ApplicationServices,
        };
        foreach (IEndpointRouteBuilder routes in app.Properties.Values.OfType<IEndpointRouteBuilder>())
        {
            // The sources of controllers, pages and static files lie in other assemblies.
            EndpointDataSource[] sources = [.. routes.DataSources.Where(one => one.GetType().Assembly == group.GetType().Assembly)];
            foreach (EndpointDataSource source in sources)
            {
                routes.DataSources.Remove(source);
                routes.DataSources.Add(new GroupedSource(source, group));
            }
        }
    };

    private static bool IsOfMvc(EndpointBuilder endpoint) => endpoint.Metadata.OfType<ActionDescriptor>().Any();

    private void AddFilter(EndpointBuilder endpoint) => endpoint.FilterFactories.Add((handler, next) =>
    {
        string?[] names = Array.ConvertAll(handler.MethodInfo.GetParameters(), static parameter => parameter.Name);
        return IsOfMvc(endpoint) ? next : async call => await watch.HandleAsync(
            call.HttpContext, name => call.Arguments.ElementAtOrDefault(Array.IndexOf(names, name)), () => next(call).AsTask());
    });

    private void WrapDelegate(EndpointBuilder endpoint)
    {
        if (endpoint.RequestDelegate is { } handle && !IsOfMvc(endpoint))
        {
            endpoint.RequestDelegate = context =>
            {
                watch.BeforeBinding(context);
                return handle(context);
            };
        }
    }

    private sealed class GroupedSource(EndpointDataSource inner, RouteGroupContext group) : EndpointDataSource
    {
        public override IReadOnlyList<Endpoint> Endpoints => inner.GetGroupedEndpoints(group);

        public override IChangeToken GetChangeToken() => inner.GetChangeToken();
    }
}
