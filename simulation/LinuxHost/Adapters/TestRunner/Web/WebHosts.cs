using System.Diagnostics;
using System.Reflection;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Http;
using SimGraph.Hosting.Contracts;

namespace SimGraph.TestRunner.Web;

/// <summary>Adds a <see cref="RequestInterceptor"/> to each host of the process that serves the application under test.</summary>
internal sealed class WebHosts(WebReports reports)
    : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>, IStartupFilter
{
    private readonly StubbedClients _clients = new(reports.BeginCall);

    /// <summary>The subscriptions end with the process.</summary>
    public static void Watch(WebReports reports) => DiagnosticListener.AllListeners.Subscribe(new WebHosts(reports));

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name == "Microsoft.Extensions.Hosting")
        {
            value.Subscribe(this);
        }
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value is { Key: "HostBuilding", Value: IHostBuilder builder })
        {
            builder.ConfigureServices((_, services) =>
            {
                services.Insert(0, ServiceDescriptor.Singleton<IStartupFilter>(this));
                services.Insert(0, ServiceDescriptor.Singleton<IHttpMessageHandlerBuilderFilter>(_clients));
                services.Insert(0, ServiceDescriptor.Singleton(new ClockServices(services)));
                PageWatch.AddTo(services);
            });
        }
    }

    public void OnCompleted()
    {
    }

    public void OnError(Exception error)
    {
    }

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
    {
        if (ConnectorOf(app.ApplicationServices) is { } connect)
        {
            app.Use(inner =>
            {
                var interceptor = new RequestInterceptor(inner, app.ApplicationServices, connect, reports.Handle)
                {
                    AddRoute = reports.AddRoute,
                };
                reports.AddHost(interceptor.Parts);
                return interceptor.HandleAsync;
            });
        }

        next(app);
    };

    private static Func<HttpMessageHandler>? ConnectorOf(IServiceProvider services)
    {
        // The tests bring their own version of TestServer.
        IServer server = services.GetRequiredService<IServer>();
        if (server.GetType().GetMethod("CreateHandler", []) is { } method)
        {
            return method.CreateDelegate<Func<HttpMessageHandler>>(server);
        }

        // WebApplicationFactory requires this file of an application. Other hosts on a port imitate the servers that it calls.
        string name = services.GetRequiredService<IHostEnvironment>().ApplicationName;
        return name != Assembly.GetEntryAssembly()!.GetName().Name && File.Exists(Path.Join(AppContext.BaseDirectory, $"{name}.deps.json"))
            ? static () => new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false } : null;
    }
}
