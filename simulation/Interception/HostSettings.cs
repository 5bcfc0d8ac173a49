using System.Runtime.CompilerServices;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.EnvironmentVariables;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Interception;

/// <summary>Shows the settings of a host to its run, which hides the secrets among them.</summary>
internal sealed class HostSettings
{
    private IConfiguration? _growing;
    private IDictionary<string, string?>[] _complete = [];

    /// <param name="secrets">Those of the run.</param>
    /// <param name="growing">The configuration of a builder. A program may print its values before it builds the host.</param>
    public HostSettings(LocalSecrets? secrets, IConfiguration? growing)
    {
        _growing = growing;
        secrets?.AddSettings(All());
    }

    /// <summary>Keeps only the data. The configuration itself would keep the whole host of a crashed process reachable.</summary>
    public void Complete(IConfiguration? configuration) => (_growing, _complete) = (null, [.. SourcesOf(configuration)]);

    private static IEnumerable<IDictionary<string, string?>> SourcesOf(IConfiguration? configuration) =>
        ((configuration as IConfigurationRoot)?.Providers ?? []).SelectMany(static provider =>
            provider is ConfigurationProvider source and not EnvironmentVariablesConfigurationProvider ? [DataOf(source)]
                : SourcesOf((provider as ChainedConfigurationProvider)?.Configuration));

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Data")]
    private static extern IDictionary<string, string?> DataOf(ConfigurationProvider provider);

    private IEnumerable<KeyValuePair<string, string?>> All()
    {
        foreach (KeyValuePair<string, string?> setting in SourcesOf(_growing).Concat(_complete).SelectMany(static source => source))
        {
            yield return setting;
        }
    }
}
