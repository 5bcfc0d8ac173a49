using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Regression.Calls;
using SimGraph.TestRunner.Web;

namespace SimGraph.Regression.Hosts;

// Parallel tests may send the same request to the same host, and only the execution context tells whose it is. So each TestServer is told
// to preserve that context. A fixture may start its host long before the first trial, which is why all hosts are prepared.

/// <summary>Adds a first middleware to each host of the process. It passes a request to the handler that its sender has set.</summary>
internal sealed class TestHosts(DatabaseEvents events) : IStartupFilter
{
    private readonly AsyncLocal<bool> _isInRequest = new();

    /// <summary>Receives the requests of the current execution context, and the rest of their pipeline.</summary>
    public AsyncLocal<Func<HttpContext, RequestDelegate, Task>?> Handler { get; } = new();

    private ExecutionContext EmptyContext => field ??= CaptureEmptyContext();

    public static TestHosts Subscribe(DatabaseEvents events)
    {
        var hosts = new TestHosts(events);
        DiagnosticEvents.Subscribe("Microsoft.Extensions.Hosting", static _ => true,
            (_, data) => (data as IHostBuilder)?.ConfigureServices(hosts.AddTo));
        return hosts;
    }

    /// <summary>Returns the execution context in which the test has sent a request.</summary>
    public static ExecutionContext? SenderOf(HttpContext context) => context.Features.Get<ExecutionContext>();

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app => next(app.Use(rest => context => Handler.Value is { } handle ? handle(context, rest) : rest(context)));

    private static ExecutionContext CaptureEmptyContext()
    {
        ExecutionContext? context = null;
        var thread = new Thread(() => context = ExecutionContext.Capture());
        thread.UnsafeStart();
        thread.Join();
        return context!;
    }

    private static void PreserveContexts(IServiceCollection services) =>
        services.Configure<TestServerOptions>(static options => options.PreserveExecutionContext = true);

    private void AddTo(IServiceCollection services)
    {
        ServiceDescriptor? factory = services.LastOrDefault(static one => one.ServiceType == typeof(IHttpContextFactory));
        if (factory is null || Type.GetType("Microsoft.AspNetCore.TestHost.TestServer, Microsoft.AspNetCore.TestHost") is null)
        {
            return;
        }

        PreserveContexts(services);
        services.Insert(0, ServiceDescriptor.Singleton<IStartupFilter>(this));
        PageWatch.AddTo(services);
        if (factory.ImplementationType is { } type)
        {
            services.AddSingleton<IHttpContextFactory>(provider =>
                new ContextFactory(this, (IHttpContextFactory)ActivatorUtilities.CreateInstance(provider, type)));
        }
    }

    // A handler may call another test host. That request must not inherit its context, or it would clear the IHttpContextAccessor.
    private void BeginRequest(IFeatureCollection features)
    {
        if (_isInRequest.Value)
        {
            CallListener? caller = events.Listener.Value;
            ExecutionContext.Restore(EmptyContext);
            events.Listener.Value = caller;
        }

        features.Set(ExecutionContext.Capture());
        _isInRequest.Value = true;
    }

    // This is the first code of a host that sees a request.
    private sealed class ContextFactory(TestHosts hosts, IHttpContextFactory inner) : IHttpContextFactory
    {
        public HttpContext Create(IFeatureCollection featureCollection)
        {
            hosts.BeginRequest(featureCollection);
            return inner.Create(featureCollection);
        }

        public void Dispose(HttpContext httpContext) => inner.Dispose(httpContext);
    }
}
