namespace SimGraph.Hosting.Model.Servers;

/// <summary>What a <see cref="Preset"/> can use to prepare its services before the runs.</summary>
/// <param name="System">A valid system.</param>
/// <param name="ServerOf">Finds the server of a service.</param>
/// <param name="Folders">Creates and keeps data folders.</param>
internal sealed record ServerSetup(HostedSystem System, Func<HostedService, InstalledServer> ServerOf, IDataFolders Folders);
