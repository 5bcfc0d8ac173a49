using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.HostFiltering;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.RateLimiting;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Session;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using SimGraph.Hosting.Contracts;

namespace SimGraph.WebRunner;

/// <summary>Replaces the parts of an application that would keep generated requests out, or only make them slow.</summary>
internal sealed class Replacements(ApplicationSetup setup)
{
    public void Apply(IServiceCollection services)
    {
        foreach (ServiceDescriptor sender in services.Where(static one => !one.IsKeyedService && MailSenderProxy.Replaces(one.ServiceType))
            .ToArray())
        {
            services[services.IndexOf(sender)] = new(sender.ServiceType, MailSenderProxy.For(sender.ServiceType, setup));
        }

        services.Decorate<IAuthenticationService>((inner, _) => new GrantedLogins(inner, setup.Replaced));
        services.Decorate<IAuthorizationService>(static (inner, _) => new GrantedPolicies(inner));
        services.Decorate<IAntiforgery>((_, provider) =>
            new GrantedForms(provider.GetRequiredService<IOptions<AntiforgeryOptions>>().Value, setup.Replaced));
        if (services.Any(static one => one.ServiceType == typeof(ISessionStore)))
        {
            GrantedSessions.AddTo(services, setup.Replaced);
        }

        services.PostConfigure<IdentityOptions>(options => AdmitUnconfirmed(options.SignIn));
        services.AddSingleton(WithoutLimits);
        services.PostConfigure<PasswordHasherOptions>(static options => options.IterationCount = 1);
        services.PostConfigure<HostFilteringOptions>(static options => options.AllowedHosts = ["*"]);
        services.PostConfigure<LoggerFilterOptions>(static options =>
        {
            options.Rules.Clear();
            options.MinLevel = LogLevel.Critical;
        });
    }

    // Many applications require a confirmation, but have no sender for its link.
    private void AdmitUnconfirmed(SignInOptions options)
    {
        if (options.RequireConfirmedAccount || options.RequireConfirmedEmail || options.RequireConfirmedPhoneNumber)
        {
            setup.Replaced("the need to confirm an account");
            options.RequireConfirmedAccount = options.RequireConfirmedEmail = options.RequireConfirmedPhoneNumber = false;
        }
    }

    // Only the middleware asks for these options, and by then all endpoints are known.
    private IOptions<RateLimiterOptions> WithoutLimits(IServiceProvider services)
    {
        setup.Replaced("rate limits");
        var options = new RateLimiterOptions();
        IEnumerable<string?> policies = services.GetRequiredService<EndpointDataSource>().Endpoints
            .Select(static endpoint => endpoint.Metadata.GetMetadata<EnableRateLimitingAttribute>()?.PolicyName);
        foreach (string policy in policies.OfType<string>().Distinct())
        {
            options.AddPolicy(policy, static _ => RateLimitPartition.GetNoLimiter(0));
        }

        return Options.Create(options);
    }
}
