namespace SimGraph.Soak.Nightly.Fleet;

/// <summary>A campaign that several machines share.</summary>
/// <param name="ConnectionString">Of PostgreSQL.</param>
/// <param name="Campaign">Its name.</param>
/// <param name="Seeds">For each scenario and profile.</param>
/// <param name="Lease">After this time without a heartbeat, the seeds of a worker go to another one.</param>
/// <param name="Reconnect">For how long a worker waits for the database.</param>
internal sealed record FleetOptions(string ConnectionString, string Campaign, long Seeds, TimeSpan Lease, TimeSpan Reconnect);
