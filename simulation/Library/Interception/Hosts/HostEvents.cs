// A host runs unchanged, and needs no call of ours. But its frameworks catch the exceptions of handlers, and a few of its defaults come
// from the real computer. Every host announces itself through a DiagnosticListener, which is also how WebApplicationFactory finds it.

using System.Diagnostics;
using System.Xml.Linq;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.DataProtection.Repositories;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.StaticWebAssets;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.EventLog;
using Microsoft.Extensions.Options;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Hosts;

/// <summary>Prepares and watches each host that a process builds.</summary>
internal sealed class HostEvents(Incarnation process) : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    private const int WorkOfHost = 1500;

    private RequestEvents? _requests;

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name == "Microsoft.Extensions.Hosting")
        {
            value.Subscribe(this);
        }
        else if (value.Name == "Microsoft.AspNetCore")
        {
            _requests ??= InterceptedRun.Current.Caught.WatchRequests(process);
            value.Subscribe(this, RequestEvents.IsWanted);
        }
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value is { Key: "HostBuilding", Value: IHostBuilder builder })
        {
            process.World.ExtraWork += WorkOfHost;
            builder.ConfigureServices(Prepare);
        }
        else if (value is { Key: "HostBuilt", Value: IHost { Services: var services } })
        {
            InterceptedRun.Current.Caught.WatchHost(process, services);
            var settings = services.GetRequiredService<IConfiguration>();
            process.World.Trace.Secrets?.AddSettings(HostSettings.DataOf(settings));
            if (InterceptedRun.Current.Process.Build is not null && services.GetService<IWebHostEnvironment>() is { } web
                && !web.IsDevelopment())
            {
                // A published program has the static files of all its projects. For a build, ASP.NET Core finds them only in Development.
                StaticWebAssetsLoader.UseStaticWebAssets(web, settings);
            }

            string[] keysOfPorts = [WebHostDefaults.ServerUrlsKey, WebHostDefaults.HttpPortsKey, WebHostDefaults.HttpsPortsKey];
            if (services.GetService<IServiceProviderIsService>()?.IsService(typeof(IServer)) is true
                && keysOfPorts.All(key => settings[key] is null))
            {
                // Kestrel's own default is a port that no other machine can reach.
                settings[WebHostDefaults.ServerUrlsKey] = "http://*:80";
            }
        }
        else
        {
            _requests?.Examine(value.Key, value.Value);
        }
    }

    public void OnCompleted()
    {
    }

    public void OnError(Exception error)
    {
    }

    // .NET keeps the number of queues and the folder of the keys for the whole real process. On Windows, a host writes its warnings to the
    // real event log by default.
    private void Prepare(HostBuilderContext context, IServiceCollection services)
    {
        if (services.FirstOrDefault(static one => one.ImplementationType == typeof(EventLogLoggerProvider)) is { } eventLog)
        {
            services.Remove(eventLog);
        }

        services.Insert(0, ServiceDescriptor.Singleton<IStartupFilter>(new RequestTasks(process)));
        services.Insert(0, ServiceDescriptor.Singleton<IConfigureOptions<SocketTransportOptions>>(
            new ConfigureOptions<SocketTransportOptions>(static sockets => sockets.IOQueueCount = 0)));
        Dictionary<Machine, Keys> all = InterceptedRun.Current.Part<Dictionary<Machine, Keys>>();
        all.TryAdd(process.Machine, new Keys());
        services.PostConfigure<KeyManagementOptions>(keys => keys.XmlRepository ??= all[process.Machine]);
    }

    // ASP.NET Core does not flush its key files, so a power loss would break every host that has not chosen a store.
    private sealed class Keys : IXmlRepository
    {
        private readonly List<XElement> _elements = [];

        public IReadOnlyCollection<XElement> GetAllElements() => _elements.ConvertAll(static element => new XElement(element));

        public void StoreElement(XElement element, string friendlyName) => _elements.Add(new XElement(element));
    }
}
