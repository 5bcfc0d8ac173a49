namespace SimGraph.Hosting.Model.Servers;

/// <summary>A cache of the folders that simulated jobs create.</summary>
internal interface IDataFolders
{
    /// <summary>Returns the real folder with the content that a volume has after a job.</summary>
    /// <param name="server">The server whose tools the job uses.</param>
    /// <param name="what">Names the job in messages.</param>
    /// <param name="job">The job. Its name appears only in messages.</param>
    /// <param name="data">The volume. Its source, if any, is a folder of this cache.</param>
    /// <param name="cancellation">Kills the job.</param>
    /// <exception cref="UsageException">The job has failed, or the cache cannot be written.</exception>
    string Create(InstalledServer server, string what, HostedService job, ServiceVolume data, CancellationToken cancellation);

    /// <summary>Returns the folder that a tool of the real machine fills for a service. Its path follows the tool's arguments.</summary>
    /// <exception cref="UsageException">The tool has failed, or the cache cannot be written.</exception>
    string Generate(string service, string tool, string[] arguments, CancellationToken cancellation);
}
