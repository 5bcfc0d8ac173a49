using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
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
//
// The application must not notice that: it would inherit the test's culture, TransactionScope and HttpContext. So each request keeps only
// the values of this package and drops the rest, unless the test has set PreserveExecutionContext itself.

/// <summary>Adds a first middleware to each host of the process. It passes a request to the handler that its sender has set.</summary>
internal sealed class TestHosts(DatabaseEvents events) : IStartupFilter
{
    // A test can set PreserveExecutionContext at any time, and no event reports that. The runtime takes each byte but 0 for true, and C#
    // writes 1. So as long as the property has this byte, only this class has set it.
    private const byte OwnTrue = 3;

    /// <summary>Receives the requests of the current execution context, and the rest of their pipeline.</summary>
    public AsyncLocal<Func<HttpContext, RequestDelegate, Task>?> Handler { get; } = new();

    /// <summary>The host that the current execution context has built, or whose request it handles. Its workers inherit that.</summary>
    public AsyncLocal<IHostApplicationLifetime?> Current { get; } = new();

    private ExecutionContext EmptyContext => field ??= CaptureEmptyContext();

    public static TestHosts Subscribe(DatabaseEvents events)
    {
        var hosts = new TestHosts(events);
        DiagnosticEvents.Subscribe("Microsoft.Extensions.Hosting", static _ => true, (_, data) =>
        {
            (data as IHostBuilder)?.ConfigureServices(hosts.AddTo);
            hosts.Current.Value = (data as IHost)?.Services.GetService<IHostApplicationLifetime>() ?? hosts.Current.Value;
        });
        return hosts;
    }

    /// <summary>Returns the execution context in which a request has reached its host.</summary>
    public static ExecutionContext SenderOf(HttpContext context) => context.Features.Get<ExecutionContext>() ?? ExecutionContext.Capture()!;

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app => next(app.Use(rest => context => Handler.Value is { } handle ? HandleAsync(handle, context, rest) : rest(context)));

    private static ExecutionContext CaptureEmptyContext()
    {
        ExecutionContext? context = null;
        var thread = new Thread(() => context = ExecutionContext.Capture());
        thread.UnsafeStart();
        thread.Join();
        return context!;
    }

    // A method of its own, because a project without TestServer cannot load these options.
    private static void PreserveContexts(IServiceCollection services) => services.PostConfigure<TestServerOptions>(static options =>
        options.PreserveExecutionContext = Unsafe.BitCast<byte, bool>(options.PreserveExecutionContext ? (byte)1 : OwnTrue));

    private async Task HandleAsync(Func<HttpContext, RequestDelegate, Task> handle, HttpContext context, RequestDelegate rest)
    {
        // What the application sends to another test host is no request of the test.
        Handler.Value = null;
        await handle(context, rest);
    }

    private void AddTo(IServiceCollection services)
    {
        Type? factory = services.LastOrDefault(static one => one.ServiceType == typeof(IHttpContextFactory))?.ImplementationType;
        if (factory is null || Type.GetType("Microsoft.AspNetCore.TestHost.TestServer, Microsoft.AspNetCore.TestHost") is null)
        {
            return;
        }

        PreserveContexts(services);
        services.Insert(0, ServiceDescriptor.Singleton<IStartupFilter>(this));
        PageWatch.AddTo(services);
        var guard = new WorkerGuard();
        services.AddSingleton(guard).AddSingleton<IHttpContextFactory>(provider =>
        {
            // A host asks for this within StartAsync, before it starts any hosted service. So those inherit the guard, and the test
            // that starts the host does not.
            events.Guard.Value = guard;
            return new ContextFactory(this, provider, (IHttpContextFactory)ActivatorUtilities.CreateInstance(provider, factory));
        });
    }

    private void DropContextOfSender()
    {
        var kept = (Handler.Value, events.Listener.Value, events.Guard.Value);
        ExecutionContext.Restore(EmptyContext);
        (Handler.Value, events.Listener.Value, events.Guard.Value) = kept;
    }

    // This is the first code of a host that sees a request.
    private sealed class ContextFactory(TestHosts hosts, IServiceProvider services, IHttpContextFactory inner) : IHttpContextFactory
    {
        private readonly IServer? _server = services.GetService<IServer>();
        private readonly IHostApplicationLifetime? _host = services.GetService<IHostApplicationLifetime>();

        public HttpContext Create(IFeatureCollection featureCollection)
        {
            if (_server is TestServer test && Unsafe.BitCast<bool, byte>(test.PreserveExecutionContext) == OwnTrue)
            {
                hosts.DropContextOfSender();
            }

            hosts.Current.Value = _host;
            featureCollection.Set(ExecutionContext.Capture());
            return inner.Create(featureCollection);
        }

        public void Dispose(HttpContext httpContext) => inner.Dispose(httpContext);
    }
}
