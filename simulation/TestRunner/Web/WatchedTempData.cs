using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc.ViewFeatures;
using Microsoft.Extensions.DependencyInjection;

namespace SimGraph.TestRunner.Web;

/// <summary>Notes the messages that a request leaves for the page to which it redirects.</summary>
internal sealed class WatchedTempData(ITempDataProvider inner, PageWatch watch) : ITempDataProvider
{
    public static void Replace(ServiceDescriptor old, IServiceCollection services, PageWatch watch)
    {
        if (old.ImplementationType is { } type)
        {
            services[services.IndexOf(old)] = new(
                old.ServiceType,
                provider => new WatchedTempData((ITempDataProvider)ActivatorUtilities.CreateInstance(provider, type), watch),
                old.Lifetime);
        }
    }

    public IDictionary<string, object> LoadTempData(HttpContext context)
    {
        IDictionary<string, object> values = inner.LoadTempData(context);
        context.Features.Set(new Loaded([.. values?.Values ?? []]));
        return values!;
    }

    public void SaveTempData(HttpContext context, IDictionary<string, object> values)
    {
        // The unread messages of earlier requests are saved again.
        object[] earlier = context.Features.Get<Loaded>()?.Values ?? [];
        foreach ((string name, object value) in values)
        {
            if (value is not null && !earlier.Contains(value, ReferenceEqualityComparer.Instance))
            {
                watch.Note("TempData", name, value is string or bool ? $"{value}" : string.Empty);
            }
        }

        inner.SaveTempData(context, values);
    }

    private sealed record Loaded(object[] Values);
}
