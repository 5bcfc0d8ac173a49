using System.Globalization;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.Filters;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.WebRunner.Metadata;

namespace SimGraph.WebRunner.Observation;

/// <summary>The innermost filter of all actions and pages, which shows their requests to the <see cref="InputWatch"/>.</summary>
internal sealed class MvcHooks(InputWatch watch)
    : IAsyncResourceFilter, IAsyncActionFilter, IAsyncPageFilter, IOrderedFilter, IValueProviderFactory
{
    public int Order => int.MaxValue;

    public void Register(IServiceCollection services) => services.PostConfigure<MvcOptions>(options => options.Filters.Add(this));

    public Task OnResourceExecutionAsync(ResourceExecutingContext context, ResourceExecutionDelegate next)
    {
        watch.BeforeBinding(context.HttpContext);
        context.ValueProviderFactories.Add(this);
        return next();
    }

    /// <summary>MVC has no provider for an empty query, so no lookup of a binder would reach the request.</summary>
    public Task CreateValueProviderAsync(ValueProviderFactoryContext context)
    {
        if (context.ActionContext.HttpContext.Request.Query is { Count: 0 } query)
        {
            context.ValueProviders.Add(new QueryStringValueProvider(BindingSource.Query, query, CultureInfo.InvariantCulture));
        }

        return Task.CompletedTask;
    }

    public Task OnActionExecutionAsync(ActionExecutingContext context, ActionExecutionDelegate next) =>
        watch.HandleAsync(context.HttpContext, ArgumentsOf(context.ActionArguments, context.Controller), next.Invoke);

    public Task OnPageHandlerExecutionAsync(PageHandlerExecutingContext context, PageHandlerExecutionDelegate next) =>
        watch.HandleAsync(context.HttpContext, ArgumentsOf(context.HandlerArguments, context.HandlerInstance), next.Invoke);

    public Task OnPageHandlerSelectionAsync(PageHandlerSelectedContext context) => Task.CompletedTask;

    private static Func<string, object?> ArgumentsOf(IDictionary<string, object?> arguments, object instance) =>
        name => arguments.FirstOrDefault(one => one.Key == name).Value ?? Reflected.Read(instance, name);
}
