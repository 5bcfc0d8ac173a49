using System.Runtime.CompilerServices;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.EnvironmentVariables;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Interception;

/// <summary>Shows the settings of a host to its run, which hides the secrets among them.</summary>
internal static class HostSettings
{
    // Only the data is kept. The configuration itself would keep the whole host of a crashed process reachable.
    public static void AddTo(LocalSecrets? secrets, IConfiguration? configuration)
    {
        foreach (IConfigurationProvider provider in (configuration as IConfigurationRoot)?.Providers ?? [])
        {
            AddTo(secrets, (provider as ChainedConfigurationProvider)?.Configuration);
            if (provider is ConfigurationProvider source and not EnvironmentVariablesConfigurationProvider)
            {
                secrets?.AddSettings(DataOf(source));
            }
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Data")]
    private static extern IDictionary<string, string?> DataOf(ConfigurationProvider provider);
}
