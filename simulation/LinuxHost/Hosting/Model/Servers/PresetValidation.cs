using SimGraph.Hosting.Model.Description;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>Checks what a service says about its image and its primary.</summary>
internal static class PresetValidation
{
    /// <exception cref="InvalidSystemException">The service has a problem.</exception>
    public static void Check(HostedSystem system, HostedService service)
    {
        if (service.Image is { } image && Preset.Of(image) is null)
        {
            throw new InvalidSystemException(
                $"the image {image} of '{service.Name}' has no preset; there are: "
                    + string.Join(", ", Preset.All.SelectMany(static preset => preset.Images)),
                service.Name, nameof(service.Image));
        }

        if (service.StandbyOf is { } name
            && ProblemOfStandby(service, system.Services.FirstOrDefault(one => one.Name == name)) is { } problem)
        {
            throw new InvalidSystemException(
                $"the service '{service.Name}' cannot be a standby of '{name}': {problem}", service.Name, nameof(service.StandbyOf));
        }

        Preset.OfServer(service)?.Check(system, service);
    }

    private static string? ProblemOfStandby(HostedService standby, HostedService? primary) =>
        primary is null ? "there is no such service"
        : Preset.OfServer(standby) is not { Failover: not null } preset || Preset.OfServer(primary) != preset
            ? "both must be servers of the image "
                + string.Join(" or ", Preset.All.Where(static one => one.Failover is not null).Select(static one => one.Repository))
        : primary.StandbyOf is not null ? "that is a standby itself"
        : primary.Replicas != 1 ? "a primary has only one replica"
        : primary.StartsOnDemand ? "only a script starts that service" : null;
}
