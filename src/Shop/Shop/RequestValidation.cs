using System.ComponentModel.DataAnnotations;
using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;

namespace Shop;

// AddValidation() does this job too, but the code that it generates for .NET 10 fails on .NET 11.
public static class RequestValidation
{
    /// <summary>Responds with a 400 if a request's body breaks its validation attributes.</summary>
    public static IEndpointRouteBuilder WithValidation(this IEndpointRouteBuilder app) =>
        app.MapGroup("").AddEndpointFilter(RejectInvalidBodyAsync);

    private static async ValueTask<object?> RejectInvalidBodyAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var accepts = context.HttpContext.GetEndpoint()?.Metadata.GetMetadata<IAcceptsMetadata>();
        var errors = context.Arguments
            .OfType<object>()
            .Where(argument => argument.GetType() == accepts?.RequestType)
            .SelectMany(Validate)
            .GroupBy(error => error.MemberNames.FirstOrDefault(""), error => error.ToString())
            .ToDictionary(member => member.Key, member => member.ToArray());
        return errors.Count > 0 ? Results.ValidationProblem(errors) : await next(context);
    }

    private static List<ValidationResult> Validate(object body)
    {
        var type = body.GetType();
        var errors = new List<ValidationResult>();

        // A record's attributes are on its constructor's parameters, where Validator doesn't look.
        foreach (var parameter in type.GetConstructors().SelectMany(c => c.GetParameters()))
        {
            if (type.GetProperty(parameter.Name!) is not { } property)
                continue;
            var member = new ValidationContext(body) { MemberName = property.Name };
            var rules = parameter.GetCustomAttributes<ValidationAttribute>();
            Validator.TryValidateValue(property.GetValue(body), member, errors, rules);
        }

        if (errors.Count == 0)
            Validator.TryValidateObject(body, new(body), errors, validateAllProperties: true);
        return errors;
    }
}
