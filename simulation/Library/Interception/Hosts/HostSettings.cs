using System.Runtime.CompilerServices;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.EnvironmentVariables;

namespace SimGraph.Simulation.Interception.Hosts;

/// <summary>Shows the settings of a host to its run, which hides the secrets among them.</summary>
internal static class HostSettings
{
    /// <summary>Keeps only the data. The configuration itself would keep the whole host of a crashed process reachable.</summary>
    public static IEnumerable<KeyValuePair<string, string?>> DataOf(IConfiguration settings) =>
        SourcesOf(settings).ToArray().SelectMany(static source => source);

    /// <summary>Follows the configuration of a builder, whose values a program may print before it builds the host.</summary>
    public static IEnumerable<KeyValuePair<string, string?>> Follow(StrongBox<IConfiguration?> growing)
    {
        foreach (KeyValuePair<string, string?> setting in SourcesOf(growing.Value).SelectMany(static source => source))
        {
            yield return setting;
        }
    }

    private static IEnumerable<IDictionary<string, string?>> SourcesOf(IConfiguration? configuration) =>
        ((configuration as IConfigurationRoot)?.Providers ?? []).SelectMany(static provider =>
            provider is ConfigurationProvider source and not EnvironmentVariablesConfigurationProvider ? [DataOf(source)]
                : SourcesOf((provider as ChainedConfigurationProvider)?.Configuration));

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Data")]
    private static extern IDictionary<string, string?> DataOf(ConfigurationProvider provider);
}
